package io.ottla.broker;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsBridge;
import io.ottla.broker.config.TestListener;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.node.NodeStart;
import io.ottla.broker.node.RunningBroker;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A broker inside this JVM. Several can run side by side: they share no static state, handle no signals and never end
 * the JVM. Any thread may use them.
 *
 * <pre>{@code
 * try (Ottla broker = Ottla.start()) {
 *     properties.put("bootstrap.servers", broker.bootstrapServers());
 *     ...
 * }
 * }</pre>
 */
public final class Ottla implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Ottla.class);

    /** The latest run. A test can kill the broker and start it again. */
    private final Supplier<RunningBroker> broker;

    private final Optional<Endpoint> testEndpoint;
    private final Runnable stop;

    Ottla(Supplier<RunningBroker> broker, Optional<Endpoint> testEndpoint, Runnable stop) {
        this.broker = broker;
        this.testEndpoint = testEndpoint;
        this.stop = stop;
    }

    /**
     * Starts a broker on a free port of the loopback address, with a temporary folder that is deleted on close.
     *
     * @throws BrokerStartException when it cannot start; nothing is left running then
     */
    public static Ottla start() {
        return start(Settings.embedded());
    }

    /**
     * Starts a broker and returns when it serves clients.
     *
     * @throws BrokerStartException when it cannot start; nothing is left running then
     */
    public static Ottla start(Settings settings) {
        return start(settings, cause -> LOG.error("The broker has failed and should be closed", cause));
    }

    /**
     * Starts a broker and returns when it serves clients.
     *
     * @param onFatal called when the broker cannot go on, for example because the disk with the metadata log has
     *     failed. It runs on the thread that noticed the failure, and must not block
     * @throws BrokerStartException when it cannot start; nothing is left running then
     */
    public static Ottla start(Settings settings, Consumer<Throwable> onFatal) {
        NodeConfig config = SettingsBridge.unwrap(settings);
        if (config.configs().given().containsKey(TestListener.KEY)) {
            return TestedBrokers.startAlone(config, onFatal);
        }
        config.warnings().forEach(LOG::warn);
        RunningBroker only = NodeStart.start(config, onFatal);
        return new Ottla(() -> only, Optional.empty(), only::close);
    }

    /** The addresses for clients, in the form of {@code bootstrap.servers}. */
    public String bootstrapServers() {
        return endpoints().stream().map(Endpoint::toString).collect(Collectors.joining(","));
    }

    /** The addresses for clients, with the bound ports, in the order of the settings' listeners. */
    public List<Endpoint> endpoints() {
        return broker.get().endpoints();
    }

    /** The broker's counters and gauges. */
    public Metrics metrics() {
        return broker.get().metrics();
    }

    /** The address of the metrics, which can be read over HTTP. Empty unless {@code ottla.metrics.listener} is set. */
    public Optional<Endpoint> metricsEndpoint() {
        return broker.get().metricsEndpoint();
    }

    /** The address of the console, for a browser. Empty unless {@code ottla.console.listener} is set. */
    public Optional<Endpoint> consoleEndpoint() {
        return broker.get().consoleEndpoint();
    }

    /** The value of {@code schema.registry.url} for clients. Empty unless {@code ottla.schemas.listener} is set. */
    public Optional<String> schemaRegistryUrl() {
        return broker.get().schemaRegistryUrl();
    }

    /** The URL that takes records over HTTP. Empty unless {@code ottla.rest.listener} is set. */
    public Optional<String> restProxyUrl() {
        return broker.get().restProxyUrl();
    }

    /** The address of the control for tests, over HTTP. Empty unless {@code ottla.test.listener} is set. */
    public Optional<Endpoint> testEndpoint() {
        return testEndpoint;
    }

    /**
     * Stops the broker as {@code ottla start} does on a signal. If other brokers take over its partitions, it serves for
     * another {@code broker.heartbeat.interval.ms} (2 s), so that clients learn of the new leaders and coordinators.
     * Otherwise like {@link #close}, which tests should prefer.
     */
    public void closeGracefully() {
        if (testEndpoint.isEmpty()) {
            broker.get().closeGracefully();
        }
        close();
    }

    /**
     * Stops the broker: reads no more requests, answers those in flight, writes the logs to disk, and marks the data
     * folders as cleanly closed. A second call does nothing.
     */
    @Override
    public void close() {
        stop.run();
    }
}
