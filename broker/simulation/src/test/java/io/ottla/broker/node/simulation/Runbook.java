package io.ottla.broker.node.simulation;

import io.ottla.storage.log.partition.PartitionLog;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Waits for a cluster as its operator does, and follows docs/recovery.md#damaged-records where all replicas have a hole. */
record Runbook(SimulatedCluster cluster) {
    /** Replicas that are all damaged take turns, with growing pauses. */
    static final int REPAIR_PATIENCE_MS = 600_000;

    private static final String GIVES_UP = "unclean.leader.election.enable";

    /** Fails unless the condition holds in time. The time begins anew after each step of the operator. */
    void await(String what, long patienceMs, BooleanSupplier condition) {
        while (true) {
            cluster.runUntil(what, patienceMs, () -> condition.getAsBoolean() || stuck().isPresent());
            Optional<CommittedRecords> stuck = stuck();
            if (stuck.isEmpty()) {
                return;
            }
            giveUp(stuck.get());
        }
    }

    private Optional<CommittedRecords> stuck() {
        return cluster.checks().withKeyed().stream().filter(this::isStuck).findFirst();
    }

    /** True if all replicas run, and the leader has a damaged offset that none of them can deliver. */
    private boolean isStuck(CommittedRecords records) {
        return cluster
                .running(cluster.metadata().of(records.id).leader())
                .filter(SimulatedProcess::isServing)
                .flatMap(leader -> records.logOn(leader.host))
                .stream()
                .flatMap(log -> log.health().damage().stream())
                .flatMapToLong(hole -> LongStream.range(hole.fromOffset(), hole.toOffset()))
                .filter(offset -> !records.history.isDue(offset))
                .anyMatch(offset -> holdsForAll(
                        records,
                        log -> log.logEndOffset() <= offset
                                || log.coldReads().damageAt(offset).isPresent()));
    }

    private static boolean holdsForAll(CommittedRecords records, Predicate<PartitionLog> condition) {
        return records.files.replicas().stream()
                .allMatch(host ->
                        host.isGone() || records.logOn(host).filter(condition).isPresent());
    }

    private void giveUp(CommittedRecords records) {
        cluster.excuses().use(Excuse.OPERATOR_GIVES_UP, records.id + " at " + records.history.lost());
        cluster.clients().replaceWriters(records);
        configure(records, "true");
        until(
                "the replicas are repaired without the lost records",
                records,
                () -> holdsForAll(records, log -> !log.health().isDamaged()));
        configure(records, "false");
    }

    private void configure(CommittedRecords records, String value) {
        String topic = records.id.topic();
        until(topic + " has " + GIVES_UP + "=" + value, records, () -> {
            cluster.operator().configure(topic, GIVES_UP, value);
            return value.equals(
                    cluster.metadata().image().configs().ofTopic(topic).get(GIVES_UP));
        });
    }

    private void until(String what, CommittedRecords records, BooleanSupplier condition) {
        cluster.runUntil(what, REPAIR_PATIENCE_MS, () -> {
            cluster.hosts().forEach(SimulatedHost::start);
            return cluster.metadata().of(records.id) == null || condition.getAsBoolean();
        });
    }
}
