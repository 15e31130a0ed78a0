package io.ottla.broker.node;

import io.ottla.broker.control.report.HostedLogs;
import io.ottla.broker.control.report.LogReporter;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.ControllerAccess;
import io.ottla.broker.part.Node;
import io.ottla.broker.shard.Shard;

/** The reports about logs, for elections and reassignments. A node that no other can join has no logs to compare. */
record LogReportWiring(Node node, PartitionService service) implements BrokerPart {
    @Override
    public void follow(ControllerAccess cluster) {
        if (node.settings().controller().quorum().isOpen()) {
            Partitions partitions = service.partitions();
            LogReporter reporter = new LogReporter(
                    partitions.shards().getFirst(),
                    cluster.commands(),
                    new HostedLogs(partitions, service.views()),
                    node.id(),
                    service.views().current().incarnationId());
            cluster.controller().addListener(reporter);
            for (Shard shard : partitions.shards()) {
                shard.sendEvenIfFull(turn -> {
                    partitions.wiringOf(shard).failures().onStalledCopy(reporter::reportStalled);
                    partitions.wiringOf(shard).handOvers().reportBy(reporter::reportHandedOver);
                });
            }
        }
    }
}
