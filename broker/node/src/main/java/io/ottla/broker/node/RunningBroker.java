package io.ottla.broker.node;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.meter.Metrics;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** A started broker. Closing it stops all its parts. Any thread may use it. */
public final class RunningBroker implements AutoCloseable {
    private final List<Endpoint> endpoints;
    private final Metrics metrics;
    private final Optional<Endpoint> metricsEndpoint;
    private final Optional<Endpoint> consoleEndpoint;
    private final Optional<String> schemaRegistryUrl;
    private final StartedParts parts;
    private final AtomicBoolean closed = new AtomicBoolean();

    public RunningBroker(
            List<Endpoint> endpoints,
            Metrics metrics,
            Optional<Endpoint> metricsEndpoint,
            Optional<Endpoint> consoleEndpoint,
            Optional<String> schemaRegistryUrl,
            StartedParts parts) {
        this.endpoints = List.copyOf(endpoints);
        this.metrics = metrics;
        this.metricsEndpoint = metricsEndpoint;
        this.consoleEndpoint = consoleEndpoint;
        this.schemaRegistryUrl = schemaRegistryUrl;
        this.parts = parts;
    }

    public List<Endpoint> endpoints() {
        return endpoints;
    }

    public Metrics metrics() {
        return metrics;
    }

    public Optional<Endpoint> metricsEndpoint() {
        return metricsEndpoint;
    }

    public Optional<Endpoint> consoleEndpoint() {
        return consoleEndpoint;
    }

    public Optional<String> schemaRegistryUrl() {
        return schemaRegistryUrl;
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
