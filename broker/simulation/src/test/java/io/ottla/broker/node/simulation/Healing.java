package io.ottla.broker.node.simulation;

import io.ottla.broker.data.partition.Partition;
import io.ottla.controller.image.PartitionRegistration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Ends all faults of a cluster. Then each client must succeed again, all replicas must be in sync, all transactions must
 * end, and the logs must be equal. Only a node that never returns is left out.
 */
record Healing(SimulatedCluster cluster) {
    private static final int PATIENCE_MS = 60_000;

    /** Replicas that are all damaged take turns, with growing pauses. */
    private static final int REPAIR_PATIENCE_MS = 600_000;

    void run() {
        cluster.network().heal();
        cluster.hosts().forEach(SimulatedHost::heal);
        until("all leaders have their logs", forAll(this::isServed));
        cluster.hosts().stream().filter(SimulatedHost::hasFailedDir).forEach(SimulatedHost::kill);
        until(
                "all nodes serve",
                () -> cluster.running().stream().allMatch(node -> node.isServing() && !node.isStopping()));
        until("all clients succeed", cluster.clients().progress(SimulatedClient.class));
        until("all replicas are in sync", forAll(this::isInSync));
        cluster.clients().stopWriting();
        until("all logs are equal and fully read", forAll(this::isFinished));
        cluster.clients().check(repairable());
        repairable().forEach(cluster.clients()::readAgain);
        until(
                "all damage is repaired",
                REPAIR_PATIENCE_MS,
                forAll(records -> isFinished(records) && isIntact(records)));
        cluster.clients().check(repairable());
        cluster.checks().all().forEach(CommittedRecords::checkKept);
        until(
                "the metrics show the cut records",
                forAll(records -> replicas(records)
                        .filter(records::areCutOn)
                        .allMatch(host -> host.process().orElseThrow().shows("cut_records"))));
        until("all replicas have the same keys", cluster.clients()::areKeysEqual);
        cluster.metadata().compareLogs();
    }

    private void until(String what, BooleanSupplier condition) {
        until(what, PATIENCE_MS, condition);
    }

    /** Meanwhile, a supervisor starts each node that has ended. */
    private void until(String what, int patienceMs, BooleanSupplier condition) {
        cluster.runUntil(what, patienceMs, () -> {
            cluster.hosts().forEach(SimulatedHost::start);
            return condition.getAsBoolean();
        });
    }

    private List<CommittedRecords> repairable() {
        return cluster.checks().all().stream()
                .filter(records -> !records.isBeyondRepair())
                .toList();
    }

    private BooleanSupplier forAll(Predicate<CommittedRecords> condition) {
        return () -> repairable().stream().allMatch(condition);
    }

    private Stream<SimulatedHost> replicas(CommittedRecords records) {
        return cluster.metadata().of(records.id).replicas().toList().stream()
                .map(cluster::host)
                .filter(host -> !host.isGone());
    }

    /** True if the partition has no leader, or its leader has the log in a working data folder. */
    private boolean isServed(CommittedRecords records) {
        PartitionRegistration now = cluster.metadata().of(records.id);
        return !now.hasLeader()
                || cluster.running(now.leader())
                        .map(node -> node.partition(records.id))
                        .isPresent();
    }

    private boolean isInSync(CommittedRecords records) {
        return replicas(records)
                .allMatch(host -> cluster.metadata().of(records.id).isr().contains(host.id));
    }

    /** True if no transaction is open, and all replicas and the reader have all records. */
    private boolean isFinished(CommittedRecords records) {
        long end = records.end();
        return isInSync(records)
                && cluster.clients().hasReadTo(records.id, end)
                && replicas(records)
                        .allMatch(host -> host.process()
                                .map(node -> node.partition(records.id))
                                .map(Partition::log)
                                .filter(log -> log.logEndOffset() == end
                                        && (log.lastStableOffset() == end
                                                || cluster.clients().mayStayOpen(records.id)))
                                .isPresent());
    }

    private boolean isIntact(CommittedRecords records) {
        return replicas(records).allMatch(host -> records.intactTo(host) == records.end());
    }
}
