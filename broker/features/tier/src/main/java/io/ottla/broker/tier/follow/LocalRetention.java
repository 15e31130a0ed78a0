package io.ottla.broker.tier.follow;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionWatcher;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.log.tier.LogTier;
import io.ottla.storage.remote.Lineage;
import io.ottla.storage.remote.RemoteListing;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Frees the disk of uploaded segments, once in each {@code remote.log.manager.task.interval.ms}. Owned by a shard.
 *
 * <p>A follower deletes a segment only if its leader calls it uploaded, and it finds the records in the bucket itself. A
 * broker with a wrong store thus keeps its records. It allows only the deletions that are due, since tiering may be turned
 * off and on before later ones.
 */
final class LocalRetention implements PartitionWatcher {
    private final ShardBucket bucket;
    private final LeaderQuestions leaders;
    private final ShardTurn turn;
    private final Map<TopicPartition, Partition> tiered = new LinkedHashMap<>();
    /** The followers that wait for their leader's answer or for a listing. */
    private final Set<Partition> asking = new HashSet<>();

    LocalRetention(ShardBucket bucket, LeaderQuestions leaders, ShardTurn turn) {
        this.bucket = bucket;
        this.leaders = leaders;
        this.turn = turn;
    }

    void start() {
        bucket.table().watch(this, turn);
        runRound();
    }

    @Override
    public boolean watches(String topic) {
        return true;
    }

    @Override
    public void led(Partition partition, ShardTurn now) {
        partition.log().tier().expectTiering();
        if (!partition.settings().isTiered()) {
            gone(partition.name());
            return;
        }
        tiered.put(partition.name(), partition);
        if (!partition.leadership().leads()) {
            partition.log().tier().setTieredOffset(LogTier.UNKNOWN);
        }
    }

    @Override
    public void gone(TopicPartition name) {
        tiered.remove(name);
    }

    private void runRound() {
        turn.timers().at(turn.nowMs() + bucket.tiering().settings().intervalMs(), nowMs -> runRound());
        Map<Integer, List<Partition>> byLeader = new TreeMap<>();
        for (Partition partition : List.copyOf(tiered.values())) {
            bucket.ifOpen(partition, turn, () -> {
                bucket.retention().apply(partition, turn);
                if (!partition.leadership().leads()
                        && isProgress(partition, dueOffset(partition))
                        && asking.add(partition)) {
                    byLeader.computeIfAbsent(partition.leadership().leaderId(), id -> new ArrayList<>())
                            .add(partition);
                }
            });
        }
        byLeader.values().forEach(this::ask);
    }

    /** A damaged log asks about all of its records, since its repair needs no leader for those that are uploaded. */
    private long dueOffset(Partition partition) {
        PartitionLog log = partition.log();
        return log.health().isDamaged() ? log.highWatermark() : log.tier().expiredOffset(turn.nowMs());
    }

    private static boolean isProgress(Partition partition, long offset) {
        LogTier tier = partition.log().tier();
        return offset > Math.max(tier.localStartOffset(), tier.tieredOffset());
    }

    private void ask(List<Partition> followers) {
        Shard shard = bucket.table().shard();
        leaders.offsets(shard, followers, LeaderQuestions.Place.LOCAL_START, starts -> ask(followers, starts));
    }

    private void ask(List<Partition> followers, Map<TopicPartition, Long> localStarts) {
        leaders.offsets(bucket.table().shard(), followers, LeaderQuestions.Place.LAST_UPLOADED, lastOffsets -> {
            for (Partition partition : followers) {
                confirm(
                        partition,
                        localStarts.getOrDefault(partition.name(), 0L),
                        lastOffsets.getOrDefault(partition.name(), -1L) + 1);
            }
        });
    }

    private void confirm(Partition partition, long leaderLocalStartOffset, long uploadedOffset) {
        if (!isProgress(partition, uploadedOffset)) {
            asking.remove(partition);
            return;
        }
        bucket.list(
                partition,
                listing -> {
                    asking.remove(partition);
                    bucket.ifOpen(
                            partition, turn, () -> free(partition, leaderLocalStartOffset, uploadedOffset, listing));
                },
                reason -> asking.remove(partition));
    }

    private void free(Partition partition, long leaderLocalStartOffset, long uploadedOffset, RemoteListing listing) {
        if (partition.leadership().leads() || !partition.settings().isTiered()) {
            return;
        }
        if (listing.isEmpty()) {
            bucket.tiering()
                    .warn(
                            "The leader of " + partition
                                    + " has uploaded segments, but this broker finds none, and keeps its own. Check that all brokers share one store and one rsm.config.key.prefix");
        }
        LogTier tier = partition.log().tier();
        long coveredOffset = listing.reliableWith(leaderLocalStartOffset)
                .tieredUntil(tier.localStartOffset(), Lineage.of(partition.log()));
        tier.setTieredOffset(Math.min(dueOffset(partition), Math.min(uploadedOffset, coveredOffset)));
        bucket.retention().apply(partition, turn);
    }
}
