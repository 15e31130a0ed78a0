package io.ottla.broker.testing.bed;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.HostNames;
import io.ottla.broker.config.Listener;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.TestListener;
import io.ottla.broker.net.BindFailure;
import io.ottla.broker.node.TemporaryFolders;
import io.ottla.broker.testing.OttlaControl;
import io.ottla.broker.testing.call.WrongArgumentException;
import io.ottla.broker.testing.fault.FaultBook;
import io.ottla.broker.testing.http.ControlEndpoint;
import io.ottla.broker.testing.http.Routes;
import io.ottla.broker.testing.run.Member;
import io.ottla.broker.testing.run.TestedNode;
import io.ottla.broker.testing.steer.SteeredBroker;
import io.ottla.broker.testing.steer.Steering;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the controlled brokers of one process share, and what outlives a killed broker: the faults, the control and its
 * listeners. Any thread may use it.
 */
public final class Testbed implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Testbed.class);

    private final FaultBook faults = new FaultBook();
    private final CompletableFuture<Steering> control = new CompletableFuture<>();
    private final Map<Endpoint, ControlEndpoint> listeners = new ConcurrentHashMap<>();

    /** For each broker, the addresses that a test has set, by the names of their listeners. */
    private final Map<Integer, Map<String, Endpoint>> advertised = new ConcurrentHashMap<>();

    /** Starts a broker, and returns when it serves clients. */
    public TestedNode start(NodeConfig settings, Consumer<Throwable> onFatal) {
        settings.warnings().forEach(LOG::warn);
        TestListener.of(settings)
                .ifPresent(wanted -> listeners.computeIfAbsent(wanted, any -> listen(wanted, settings)));
        return TestedNode.start(TestListener.advertising(settings, advertisedBy(settings)), faults, onFatal);
    }

    private ControlEndpoint listen(Endpoint wanted, NodeConfig settings) {
        try {
            return new ControlEndpoint(
                    wanted,
                    HostNames.of(settings, wanted),
                    control.thenApply(ready -> new Routes(ready, this::advertise)));
        } catch (IOException e) {
            if (settings.storage().deleteOnClose()) {
                TemporaryFolders.deleteEmpty(settings.storage().logDirs());
            }
            throw new BrokerStartException(
                    "ottla.test.listener cannot be opened at " + wanted + ": "
                            + BindFailure.reason(e, "that key, or --test for a cluster"),
                    e);
        }
    }

    /** The address of the control, if the settings of a started broker ask for one. */
    public Optional<Endpoint> endpointOf(NodeConfig settings) {
        return TestListener.of(settings).map(wanted -> listeners.get(wanted).address());
    }

    /** Lets tests in. Called when all members have started. */
    public void open(List<? extends Member> members) {
        control.complete(new Steering(members, faults));
    }

    /** Called after {@link #open}. */
    public OttlaControl control() {
        return control.join();
    }

    /** A broker registers its addresses only when it starts. */
    private void advertise(SteeredBroker broker, Optional<String> listener, Endpoint address) {
        NodeConfig settings = broker.node().settings();
        List<String> names =
                settings.network().listeners().stream().map(Listener::name).toList();
        String name = listener.orElse(names.getFirst()).toUpperCase(Locale.ROOT);
        if (!names.contains(name)) {
            throw new WrongArgumentException("listener", "is unknown; give one of " + names);
        }
        broker.kill();
        advertisedBy(settings).put(name, address);
        broker.restore();
    }

    private Map<String, Endpoint> advertisedBy(NodeConfig settings) {
        return advertised.computeIfAbsent(settings.node().nodeId(), any -> new ConcurrentHashMap<>());
    }

    /** Ends the control. The caller stops the brokers afterwards. */
    @Override
    public void close() {
        listeners.values().forEach(ControlEndpoint::close);
        listeners.clear();
        if (control.isDone()) {
            control.join().end();
        }
    }
}
