package io.ottla.broker.node.simulation;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.log.LogTrust;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** Waits for a cluster as its operator does, and follows docs/recovery.md#damaged-records where all replicas have a hole. */
record Runbook(SimulatedCluster cluster) {
    /** Repairs without a source are tried again with growing pauses. */
    static final int REPAIR_PATIENCE_MS = 600_000;

    /** An operator takes this long to notice a hole. The cluster must do no harm meanwhile. */
    private static final int NOTICE_MS = 10_000;

    /** Fails unless the condition holds in time. The time begins anew after each step of the operator. */
    void await(String what, long patienceMs, BooleanSupplier condition) {
        while (true) {
            cluster.runUntil(what, patienceMs, () -> condition.getAsBoolean() || stuck().isPresent());
            if (stuck().isEmpty()) {
                return;
            }
            long noticedMs = cluster.network().nowMs() + NOTICE_MS;
            cluster.runUntil(
                    "the operator notices a hole",
                    2 * NOTICE_MS,
                    () -> cluster.network().nowMs() >= noticedMs);
            stuck().ifPresent(this::giveUp);
        }
    }

    private Optional<CommittedRecords> stuck() {
        return cluster.checks().withKeyed().stream().filter(this::isStuck).findFirst();
    }

    private boolean isStuck(CommittedRecords records) {
        return lackedByAll(records).anyMatch(offset -> records.history.covers(offset) || !canReplaceLeader(records));
    }

    /** True if the followers can prove that they have all committed records. */
    private boolean canReplaceLeader(CommittedRecords records) {
        PartitionRegistration now = cluster.metadata().of(records.id);
        List<Integer> sure = now.replicas().without(now.leader()).toList().stream()
                .filter(node -> records.logOn(cluster.host(node))
                        .filter(log -> log.health().trust() == LogTrust.SURE)
                        .isPresent())
                .toList();
        return cluster.plan().minInSync() > 1
                && !cluster.plan().has(ClusterPlan.Trait.KAFKA_PEER)
                && now.isr().size() == 1
                && (sure.size() == now.replicas().size() - 1 || sure.stream().anyMatch(now.elr()::contains));
    }

    /** The leader's damaged offsets that no replica can deliver. Empty while a replica is down. */
    private LongStream lackedByAll(CommittedRecords records) {
        return cluster
                .running(cluster.metadata().of(records.id).leader())
                .filter(SimulatedProcess::isServing)
                .flatMap(leader -> records.logOn(leader.host))
                .stream()
                .flatMap(log -> log.health().damage().stream())
                .flatMapToLong(hole -> LongStream.range(hole.fromOffset(), hole.toOffset()))
                .filter(offset -> !records.history.isDue(offset))
                .filter(offset -> holdsForAll(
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
        List<Long> offsets = lackedByAll(records).boxed().toList();
        Excuse excuse =
                offsets.stream().anyMatch(records.history::covers) ? Excuse.OPERATOR_GIVES_UP : Excuse.UNPROVEN_HOLE;
        cluster.excuses().use(excuse, records.id + " at " + offsets);
        records.noteGivenUp(offsets);
        cluster.clients().replaceWriters(records);
        // The command names this range. The checks fail if a record in it is lost that a replica has.
        List<OffsetRange> wanted = List.of(new OffsetRange(offsets.getFirst(), offsets.getLast() + 1));
        List<OffsetRange> named = new ArrayList<>();
        until("the leader's log is written without the lost records", records, () -> {
            cluster.operator().giveUp(records.id, wanted, report -> {
                named.clear();
                named.addAll(report.holes());
            });
            return isLedWithout(records, wanted) || namesMore(records, named, wanted.getFirst());
        });
    }

    /** True if the command ends and names a wider range, since more damage was found. The operator then repeats it. */
    private boolean namesMore(CommittedRecords records, List<OffsetRange> named, OffsetRange wanted) {
        return lackedByAll(records)
                .filter(offset -> !wanted.contains(offset))
                .anyMatch(offset -> named.stream().anyMatch(hole -> hole.contains(offset)));
    }

    private boolean isLedWithout(CommittedRecords records, List<OffsetRange> lost) {
        return cluster.running(cluster.metadata().of(records.id).leader())
                .flatMap(leader -> records.logOn(leader.host))
                .filter(log -> log.health().damage().stream()
                        .noneMatch(range -> lost.stream().anyMatch(range::overlaps)))
                .isPresent();
    }

    private void until(String what, CommittedRecords records, BooleanSupplier condition) {
        cluster.runUntil(what, REPAIR_PATIENCE_MS, () -> {
            cluster.hosts().forEach(SimulatedHost::start);
            return cluster.metadata().of(records.id) == null || condition.getAsBoolean();
        });
    }
}
