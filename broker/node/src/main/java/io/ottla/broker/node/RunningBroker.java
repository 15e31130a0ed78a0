package io.ottla.broker.node;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.part.StartedParts;
import io.ottla.broker.part.WebPort;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** A started broker. Closing it stops all its parts. Any thread may use it. */
public final class RunningBroker implements AutoCloseable {
    private final List<Endpoint> endpoints;
    private final Metrics metrics;
    private final List<WebPort> webPorts;
    private final StartedParts parts;
    private final AtomicBoolean closed = new AtomicBoolean();

    RunningBroker(List<Endpoint> endpoints, Metrics metrics, List<WebPort> webPorts, StartedParts parts) {
        this.endpoints = List.copyOf(endpoints);
        this.metrics = metrics;
        this.webPorts = webPorts;
        this.parts = parts;
    }

    public List<Endpoint> endpoints() {
        return endpoints;
    }

    public Metrics metrics() {
        return metrics;
    }

    public Optional<Endpoint> metricsEndpoint() {
        return webPort("ottla.metrics.listener").map(WebPort::address);
    }

    public Optional<Endpoint> consoleEndpoint() {
        return webPort("ottla.console.listener").map(WebPort::address);
    }

    public Optional<String> schemaRegistryUrl() {
        return webPort("ottla.schemas.listener").map(WebPort::url);
    }

    public Optional<String> restProxyUrl() {
        return webPort("ottla.rest.listener").map(WebPort::url);
    }

    private Optional<WebPort> webPort(String key) {
        return webPorts.stream().filter(port -> port.key().equals(key)).findFirst();
    }

    /** Like {@link #close}, but gives clients time to find the brokers that have taken over. */
    public void closeGracefully() {
        if (closed.compareAndSet(false, true)) {
            parts.stopAllGracefully();
        }
    }

    @Override
    public void close() {
        if (closed.compareAndSet(false, true)) {
            parts.stopAll();
        }
    }
}
