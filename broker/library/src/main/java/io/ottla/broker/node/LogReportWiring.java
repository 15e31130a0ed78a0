package io.ottla.broker.node;

import io.ottla.broker.control.report.HostedLogs;
import io.ottla.broker.control.report.LogReporter;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.data.partition.Partitions;

/** The reports about logs whose partitions have no leader. A node that no other can join has no logs to compare. */
record LogReportWiring(Node node, PartitionService service) implements BrokerPart {
    @Override
    public void follow(ControllerAccess cluster) {
        if (node.settings().controller().quorum().isOpen()) {
            Partitions partitions = service.partitions();
            LogReporter reporter = new LogReporter(
                    partitions.shards().getFirst(),
                    cluster.commands(),
                    new HostedLogs(partitions, node.id()),
                    node.id(),
                    service.views().current().incarnationId());
            cluster.controller().addListener(reporter);
        }
    }
}
