package io.ottla.broker.schemas.wiring;

import io.ottla.broker.config.SettingsException;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.OwnCall;
import io.ottla.broker.part.Broker;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.part.machine.Modules;
import io.ottla.broker.schemas.SchemaEnvironment;
import io.ottla.broker.schemas.SchemaService;
import io.ottla.registry.format.Format;
import io.ottla.registry.parse.Parser;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Puts a node's schema registry together. Loaded only if the node needs one. */
record SchemaStart(Node node, Broker broker) {
    private static final int SHARE_OF_HEAP = 8;

    SchemaService start(ControllerAccess cluster) {
        PartitionService partitions = broker.partitions();
        HandlerTable handlers = broker.handlers();
        String listener = node.settings().network().interBrokerListenerName();

        var ways = new SchemaEnvironment.Network(
                request -> OwnCall.begin(
                        handlers, listener, request, node.machine().nowMs()),
                () -> broker.replication().others().map(_ -> broker.network().ownConnections()),
                broker.replication()::addressOf,
                cluster.commands(),
                () -> replicas(node, cluster));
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

    /** The default for replicas counts too, since brokers that are no voters may not all have registered yet. */
    static int replicas(Node node, ControllerAccess cluster) {
        return Math.max(
                node.settings().configs().values().intValue("default.replication.factor"),
                ControllerAccess.expectedBrokers(cluster.controller()));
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
