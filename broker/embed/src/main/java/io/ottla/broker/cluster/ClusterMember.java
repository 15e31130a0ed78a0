package io.ottla.broker.cluster;

import io.ottla.broker.Ottla;
import io.ottla.broker.TestedBrokers;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.schemas.SchemasKeys;
import io.ottla.broker.testing.bed.Testbed;
import io.ottla.broker.testing.run.Member;
import io.ottla.broker.testing.run.TestedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One broker of an {@link OttlaCluster}. {@link #suspend} reserves the ports of a stopped broker, so that it can
 * start again at the same address. Started and stopped by one thread at a time.
 */
final class ClusterMember implements Member {
    private static final Logger LOG = LoggerFactory.getLogger(Ottla.class);

    private final Testbed testbed;
    private final int id;
    private final IntFunction<NodeConfig.Builder> settings;

    /** The port for clients. 0 if the first start may choose any. */
    private int port;

    /** The port of the controller. 0 in a cluster of one broker, which needs none. */
    private final int controllerPort;

    /** The port that was chosen for a schema registry with port 0. Until then, 0. */
    private int schemasPort;

    private final List<HeldPort> held = new ArrayList<>();
    private volatile Ottla running;
    private volatile TestedNode node;

    /**
     * @param port the port for clients, or 0 for any free one
     * @param controllerPort the reserved port for the controller; empty if this is the only broker
     * @param settings makes the broker's settings, given its port for clients
     */
    ClusterMember(
            Testbed testbed,
            int id,
            int port,
            Optional<HeldPort> controllerPort,
            IntFunction<NodeConfig.Builder> settings) {
        this.testbed = testbed;
        this.id = id;
        this.port = port;
        this.settings = settings;
        this.controllerPort = controllerPort.map(HeldPort::port).orElse(0);
        controllerPort.ifPresent(held::add);
    }

    @Override
    public int id() {
        return id;
    }

    @Override
    public Optional<TestedNode> node() {
        return Optional.ofNullable(node);
    }

    @Override
    public void start() {
        if (running != null) {
            throw new IllegalStateException("broker " + id + " runs already");
        }
        if (port == 0 && HeldPort.CAN_BE_SERVED) {
            port = holdAny();
        }
        // Wrong settings are refused here, while the ports are still reserved.
        NodeConfig checked = withLastingRegistry(settings.apply(port));
        if (!HeldPort.CAN_BE_SERVED) {
            // On this system, a broker cannot listen at a reserved port.
            releasePorts();
        }
        node = testbed.start(checked, cause -> LOG.error("The broker has failed and should be closed", cause));
        running = TestedBrokers.of(node, testbed);
        if (port == 0) {
            port = running.endpoints().getFirst().port();
        }
    }

    /** Replaces a schema registry's port 0 by one that stays the same over restarts. */
    private NodeConfig withLastingRegistry(NodeConfig.Builder builder) {
        NodeConfig wanted = builder.build();
        Optional<Endpoint> registry = SchemasKeys.address(wanted).filter(address -> address.port() == 0);
        if (registry.isEmpty()) {
            return wanted;
        }
        if (schemasPort == 0) {
            schemasPort = holdAny();
        }
        return builder.set("ottla.schemas.listener", new Endpoint(registry.get().host(), schemasPort).toString())
                .build();
    }

    private int holdAny() {
        HeldPort any = HeldPort.take(0);
        held.add(any);
        return any.port();
    }

    /** Stops the broker, if it runs. Its data stays. */
    void stop() {
        if (running != null) {
            running.close();
            running = null;
            node = null;
        }
    }

    /** Stops the broker, and keeps its ports from other programs. Skips a port that is already held. */
    @Override
    public void suspend() {
        stop();
        IntStream.of(port, controllerPort, schemasPort)
                .filter(used -> used != 0)
                .forEach(this::hold);
    }

    private void hold(int wanted) {
        if (held.stream().noneMatch(kept -> kept.port() == wanted)) {
            held.add(HeldPort.take(wanted));
        }
    }

    void releasePorts() {
        held.forEach(HeldPort::close);
        held.clear();
    }

    boolean isRunning() {
        return running != null;
    }

    /** @throws IllegalStateException when the broker is stopped */
    Ottla running() {
        Ottla broker = running;
        if (broker == null) {
            throw new IllegalStateException("broker " + id + " is stopped");
        }
        return broker;
    }
}
