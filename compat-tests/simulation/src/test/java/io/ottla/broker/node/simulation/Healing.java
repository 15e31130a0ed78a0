package io.ottla.broker.node.simulation;

import io.ottla.broker.data.partition.Partition;
import io.ottla.controller.image.PartitionRegistration;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Ends all faults of a cluster. Then each client must succeed again, all replicas must be in sync, all transactions must
 * end, and the logs must be equal. Only a node that never returns is left out.
 */
record Healing(SimulatedCluster cluster) {
    private static final int PATIENCE_MS = 60_000;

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
        cluster.clients().check(cluster.checks().withCompacted());
        cluster.checks().withKeyed().forEach(cluster.clients()::readAgain);
        until(
                "all damage is repaired",
                Runbook.REPAIR_PATIENCE_MS,
                forAll(records -> isFinished(records) && isIntact(records)));
        cluster.clients().check(cluster.checks().withCompacted());
        for (CommittedRecords records : cluster.checks().withKeyed()) {
            records.copies.check();
            replicas(records).forEach(host -> TransactionIndexes.check(records, host));
            switch (records.history.kind()) {
                case WHOLE -> {}
                case SHORT -> replicas(records).forEach(host -> KeyedWriter.checkKeys(records, host));
                case COMPACTED -> replicas(records).forEach(host -> LatestRecords.check(records, host));
            }
        }
        until(
                "the metrics show the cut records",
                forAll(records -> replicas(records)
                        .filter(records.copies::areCutOn)
                        .allMatch(host -> host.process().orElseThrow().shows("cut_records"))));

        cluster.metadata().compareLogs();
    }

    private void until(String what, BooleanSupplier condition) {
        until(what, PATIENCE_MS, condition);
    }

    /** Meanwhile, a supervisor starts each node that has ended. */
    private void until(String what, int patienceMs, BooleanSupplier condition) {
        new Runbook(cluster).await(what, patienceMs, () -> {
            cluster.hosts().forEach(SimulatedHost::start);
            return condition.getAsBoolean();
        });
    }

    private BooleanSupplier forAll(Predicate<CommittedRecords> condition) {
        return () -> cluster.checks().withKeyed().stream().allMatch(condition);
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
                                .filter(log -> log.logEndOffset() == end && log.lastStableOffset() == end)
                                .isPresent());
    }

    private boolean isIntact(CommittedRecords records) {
        return replicas(records)
                .allMatch(host -> !records.logOn(host).orElseThrow().health().isDamaged()
                        && records.intactTo(host) == records.end()
                        && records.files.areIntactOn(host));
    }
}
