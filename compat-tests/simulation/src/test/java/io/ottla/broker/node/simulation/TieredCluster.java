package io.ottla.broker.node.simulation;

import io.ottla.wire.batch.RecordBatch;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** A {@link SimulatedCluster} with one tiered topic, its clients and its checks. */
final class TieredCluster implements AutoCloseable {
    private static final int PATIENCE_MS = 10_000;

    final TieredPlan plan;
    final SimulatedCluster cluster;

    /** The nodes that get the wrong key prefix at their next start. */
    final Set<Integer> misled = new TreeSet<>();

    private final RandomGenerator random;
    private final Map<PartitionId, TieredHistory> histories = new LinkedHashMap<>();

    TieredCluster(TieredPlan plan, RandomGenerator random) {
        this.plan = plan;
        this.random = random;
        cluster = new SimulatedCluster(
                plan.cluster(random, id -> misled.contains(id) ? TieredPlan.WRONG_PREFIX : TieredPlan.PREFIX), random);
        cluster.log().trace(plan.toString());
        cluster.log().expectFindings();
        cluster.checks().alsoSee(node -> partitions().forEach(history -> history.see(node)));
    }

    /** Takes over the time and the histories of a cluster that is gone. */
    void succeed(TieredCluster former) {
        cluster.network()
                .advance(former.cluster.network().nowMs() - cluster.network().nowMs());
        former.histories.forEach((id, history) -> histories.put(id, history.continuedIn(cluster)));
    }

    void createTopic() {
        cluster.operator()
                .createTopic(TieredPlan.TOPIC, random.nextInt(4) == 0 ? 2 : 1, plan.replicas(), plan.topicConfigs());
    }

    void awaitTopic() {
        await("the topic exists", () -> {
            createTopic();
            cluster.run(20);
            return !partitions().isEmpty();
        });
    }

    List<TieredHistory> partitions() {
        List<TieredHistory> live = new ArrayList<>();
        cluster.metadata().partitions().forEach(id -> live.add(historyOf(id)));
        return live;
    }

    List<TieredHistory> deleted() {
        return histories.values().stream().filter(TieredHistory::isDeleted).toList();
    }

    TieredHistory historyOf(PartitionId id) {
        return histories.computeIfAbsent(
                id, first -> new TieredHistory(cluster, id, new BatchTree(), new AllowedStarts(plan)));
    }

    /** Lets clients write and read at random, also on followers and deposed leaders. */
    void step() {
        for (TieredHistory history : partitions()) {
            for (UntieredLog replica : history.replicas()) {
                if (replica.leads() && random.nextInt(3) == 0 && !replica.node.isPaused()) {
                    new TieredWrites(replica, random).writeAny();
                }
                if (random.nextInt(replica.leads() ? 6 : 40) == 0) {
                    ask(history, replica);
                }
            }
        }
        cluster.step();
        check();
    }

    private void ask(TieredHistory history, UntieredLog replica) {
        TieredQuestion question = new TieredQuestion(history, replica, random.nextInt(3) > 0);
        long offset = random.nextLong(Math.max(0, replica.log.logStartOffset() - 2), replica.log.highWatermark() + 1);
        switch (random.nextInt(5)) {
            case 0 -> question.listOffset(random.nextInt(TieredQuestion.EARLIEST_PENDING_UPLOAD, 0), () -> {});
            case 1 ->
                question.listOffset(
                        replica.at(offset).map(RecordBatch::maxTimestamp).orElse(0L) + random.nextInt(2), () -> {});
            default -> question.fetch(offset, random.nextInt(1, 3_000), next -> {});
        }
    }

    private void check() {
        partitions().forEach(TieredHistory::checkKept);
        for (SimulatedProcess node : cluster.running()) {
            if (node.remoteCacheBytes() > plan.cacheBytes()) {
                throw new AssertionError("the cache of node " + node.id + " has " + node.remoteCacheBytes() + " bytes");
            }
        }
    }

    /** Meanwhile, a supervisor starts each node that has ended. */
    void await(String what, BooleanSupplier condition) {
        try {
            cluster.runUntil(what, PATIENCE_MS, () -> {
                cluster.hosts().forEach(SimulatedHost::start);
                check();
                return condition.getAsBoolean();
            });
        } catch (AssertionError failed) {
            throw new AssertionError(failed.getMessage() + "\n" + partitions(), failed);
        }
    }

    /** Checks that each partition takes records again, gets all replicas in sync, and serves its whole log. */
    void checkService() {
        for (TieredHistory history : partitions()) {
            await("all replicas are in sync", history::isInSync);
            long end = history.committedEnd();
            onLeader(history, "a write is committed", leader -> {
                new TieredWrites(leader, random).writeWithoutTransaction();
                return history.committedEnd() > end;
            });
            onLeader(history, "all transactions have ended", leader -> {
                new TieredWrites(leader, random).endTransactions();
                return leader.log.lastStableOffset() == leader.log.logEndOffset() && history.isInSync();
            });
            history.replicas().forEach(UntieredLog::checkProducers);
            readAll(history);
        }
    }

    private void readAll(TieredHistory history) {
        for (boolean readsCommitted : List.of(true, false)) {
            AtomicLong position = new AtomicLong();
            onLeader(history, "a consumer has read all", leader -> {
                readOn(new TieredQuestion(history, leader, readsCommitted), position, leader.log.logStartOffset());
                return position.get() >= leader.log.logEndOffset();
            });
        }
        Set<Long> open = LongStream.rangeClosed(TieredQuestion.EARLIEST_PENDING_UPLOAD, 0)
                .boxed()
                .collect(Collectors.toCollection(TreeSet::new));
        onLeader(history, "all offsets are listed", leader -> {
            open.forEach(time -> new TieredQuestion(history, leader, false).listOffset(time, () -> open.remove(time)));
            return open.isEmpty();
        });
    }

    private static void readOn(TieredQuestion question, AtomicLong position, long offset) {
        question.fetch(position.accumulateAndGet(offset, Math::max), 1 << 20, next -> {
            if (next > position.get()) {
                readOn(question, position, next);
            }
        });
    }

    private void onLeader(TieredHistory history, String what, Predicate<UntieredLog> attempt) {
        await(what, () -> history.leader().filter(attempt).isPresent());
    }

    @Override
    public void close() {
        cluster.close();
    }
}
