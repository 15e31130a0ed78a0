package io.ottla.broker.node;

import io.ottla.broker.config.SettingsException;
import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.meter.RequestErrors;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.OwnCall;
import io.ottla.broker.node.machine.Modules;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.schemas.SchemaEnvironment;
import io.ottla.broker.schemas.SchemaService;
import io.ottla.registry.format.Format;
import io.ottla.registry.parse.Parser;
import java.util.List;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Puts a node's schema registry together. Loaded only if the node needs one. */
record SchemaStart(Node node, NetworkWiring network, Optional<OtherBrokers> others) {
    private static final int SHARE_OF_HEAP = 8;

    SchemaService start(PartitionService partitions, ControllerAccess cluster, HandlerTable handlers) {
        String listener = node.settings().network().interBrokerListenerName();
        // Under this name, a lost race is not shown as the error of a client.
        PeerSettings peers = network.toBrokers().named(RequestErrors.CONSOLE_CLIENT_ID);
        var ways = new SchemaEnvironment.Network(
                request -> OwnCall.begin(
                        handlers, listener, request, node.machine().nowMs()),
                () -> others.map(any -> network.connections(peers)),
                id -> others.flatMap(brokers -> brokers.addressOf(id)),
                cluster.commands(),
                () -> Handlers.brokersForSchemas(node.settings(), cluster.controller()));
        var environment = new SchemaEnvironment(
                partitions.views()::current,
                ways,
                node.threads()::startPool,
                () -> partitions.partitions().clock().nowMs(node.machine().nowMs()),
                node.machine()::steadyMs,
                node.random());
        return new SchemaService(
                environment, new Parser(formatsOrNone()), Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP);
    }

    /** A validation by ids needs no format. */
    private static List<Format> formatsOrNone() {
        try {
            return formats();
        } catch (SettingsException missing) {
            LoggerFactory.getLogger(SchemaStart.class).warn("Records cannot be decoded: {}", missing.getMessage());
            return List.of();
        }
    }

    static List<Format> formats() {
        return Modules.find(Format.class, "schemas", "ottla-schema-formats", "the schema registry");
    }
}
