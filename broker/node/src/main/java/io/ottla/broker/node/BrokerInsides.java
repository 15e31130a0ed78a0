package io.ottla.broker.node;

import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.coordinator.group.part.GroupCommand;
import io.ottla.broker.coordinator.group.part.GroupEvent;
import io.ottla.broker.coordinator.runtime.Coordinators;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.part.FeatureParts;
import io.ottla.broker.part.machine.Machine;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.NodeClient;
import io.ottla.controller.Controller;
import io.ottla.wire.io.ApiMessage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * The parts of a running broker that the control for tests uses.
 *
 * @param others asks other brokers in the name of this one
 *
 */
public record BrokerInsides(
        RunningBroker running,
        Controller controller,
        PartitionService partitions,
        Coordinators<GroupCommand, GroupEvent, ApiMessage> groups,
        BrokerCalls others,
        FeatureParts features) {
    private static final int ANSWER_TIMEOUT_MS = 5_000;

    /**
     * Starts a node that is a broker.
     *
     * @param rigging returns the machine to use in place of the real one
     */
    public static BrokerInsides start(
            NodeConfig settings, UnaryOperator<Machine> rigging, Consumer<Throwable> onFatal) {
        return NodeStart.onRealMachine(
                settings, onFatal, real -> of(new NodeStart(settings, rigging.apply(real), onFatal)));
    }

    private static BrokerInsides of(NodeStart start) {
        RunningBroker running = start.start();
        BrokerRole broker = start.broker().orElseThrow();
        NetworkWiring network = broker.network();
        // These connections end with the listeners' I/O loop.
        var others = new NodeClient(
                network.connections(network.toBrokers()), broker.replication()::addressOf, ANSWER_TIMEOUT_MS);
        return new BrokerInsides(
                running, network.controller(), broker.partitions(), broker.groups(), others, start.parts());
    }
}
