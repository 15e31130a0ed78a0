package io.ottla.broker.node;

import io.ottla.broker.control.membership.DirectoryReports;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.part.Node;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.PartitionRegistration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Tells the controller which replicas a start has found in other data folders than the metadata says. Waits a limited
 * time for the answer, since these replicas may lead only afterwards. Used on the thread that starts the node.
 */
record FirstFolderReports(Node node, PartitionService partitions, DirectoryReports reports) {

    /**
     * Called while the broker is fenced. A controller of Kafka elects leaders when it unfences a broker, but not after a
     * report. Partitions with other replicas are left out: it could elect an empty log, and they would lose records.
     */
    void sendForSoleReplicas() throws InterruptedException {
        send(found -> reports.report(found.stream().filter(this::isSole).toList()));
    }

    /** Called when the broker is active. From then on, each change of a folder is reported. */
    void sendAll() throws InterruptedException {
        send(reports::report);
    }

    private boolean isSole(Assignment replica) {
        PartitionRegistration partition =
                partitions.views().current().image().topics().partition(replica.topicId(), replica.partitionId());
        return partition != null && partition.replicas().size() == 1;
    }

    private void send(Consumer<List<Assignment>> sender) throws InterruptedException {
        CompletableFuture<Void> taken = new CompletableFuture<>();
        partitions.reportMisplaced(sender).thenRun(() -> reports.whenTaken(() -> taken.complete(null)));
        if (partitions.isStarting()) {
            // The reports follow the last log, and the clients of a single node need not wait for that.
            return;
        }
        node.progress()
                .awaitAtMost(taken, node.settings().controller().brokerSessionTimeoutMs(), "reporting log directories");
    }
}
