package io.ottla.broker.data.partition;

import io.ottla.broker.data.replica.FollowerId;
import io.ottla.broker.data.replica.InSyncAnswer;
import io.ottla.broker.data.replica.InSyncChange;
import io.ottla.broker.data.replica.InSyncChanges;
import io.ottla.broker.data.replica.Replication;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.controller.image.AbsentLog;
import io.ottla.storage.compaction.TombstoneHold;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the followers of a shard's partitions. This broker leads these partitions, and other brokers copy them. Asks
 * the controller to change the in-sync replicas when a follower catches up or lags. Owned by the shard.
 */
public final class ReplicatedPartitions {
    private static final long REFUSAL_LINE_EVERY_MS = 30_000;

    /** Gives the followers of a new leader time to fetch, and lets the notes about a broker share one request. */
    private static final long ABSENCE_LOOK_MS = 500;

    /** Each note costs a flush, and a change that all brokers apply. Writes would queue behind those of all partitions. */
    private static final int NOTES_PER_STEP = 250;

    private static final long NOTE_STEP_MS = 200;

    private static final Logger LOG = LoggerFactory.getLogger(ReplicatedPartitions.class);

    private final Shard shard;
    private final PartitionFailures failures;
    private final Burst burst;
    private final Set<Partition> led = new LinkedHashSet<>();
    /** The partitions that may need a note about an absent follower. A timer is set while there are any. */
    private final SequencedSet<Partition> incomplete = new LinkedHashSet<>();

    /** Null until the broker can reach the controller. */
    private InSyncChanges changes;

    private boolean looksForAbsent;
    private boolean looksForLag;
    private long nextRefusalLineMs = Long.MIN_VALUE;
    /** True once the broker stops: followers get no more records from it. */
    private boolean isOver;
    /** The highest lag of each follower at the last look, in records, by broker id. Any thread may read it. */
    private volatile Map<Integer, Long> lags = Map.of();

    /** Batches with acks=all that are not written yet. They will wait for followers. */
    private final List<Staged> staged = new ArrayList<>();

    private record Staged(Partition partition, AppendReply.Receiver receiver) {}

    ReplicatedPartitions(Shard shard, PartitionFailures failures, Burst burst) {
        this.shard = shard;
        this.failures = failures;
        this.burst = burst;
    }

    void askThrough(InSyncChanges way) {
        changes = way;
    }

    /** Notes whether a partition has followers now. */
    void note(Partition partition, ShardTurn turn) {
        if (!partition.hasFollowers()) {
            led.remove(partition);
            return;
        }
        if (led.add(partition) && !looksForLag) {
            looksForLag = true;
            lookForLagLater(partition, turn);
        }
        if (replicationOf(partition).hasOutOfSync()) {
            lookForAbsentLater(partition, turn);
        }
    }

    private void lookForAbsentLater(Partition partition, ShardTurn turn) {
        incomplete.add(partition);
        lookForAbsentIn(ABSENCE_LOOK_MS, turn);
    }

    private void lookForAbsentIn(long pauseMs, ShardTurn turn) {
        if (!looksForAbsent && !incomplete.isEmpty()) {
            looksForAbsent = true;
            turn.timers().at(turn.nowMs() + pauseMs, nowMs -> lookForAbsent(turn));
        }
    }

    private void lookForAbsent(ShardTurn turn) {
        int notes = 0;
        for (int left = incomplete.size(); left > 0 && notes < NOTES_PER_STEP; left--) {
            Partition partition = incomplete.removeFirst();
            if (led.contains(partition) && noteAbsent(partition, turn)) {
                notes++;
            }
        }
        looksForAbsent = false;
        lookForAbsentIn(notes < NOTES_PER_STEP ? ABSENCE_LOOK_MS : NOTE_STEP_MS, turn);
    }

    /**
     * Flushes the log up to its new notes, since a note helps only if a power failure leaves its end. Returns true if it
     * has asked for a change of the notes.
     */
    private boolean noteAbsent(Partition partition, ShardTurn turn) {
        PartitionLog log = partition.log();
        Replication replication = replicationOf(partition);
        Optional<InSyncChange> change =
                replication.noteAbsent(log.logEndOffset(), log.epochs().entries(), turn.steadyMs());
        change.ifPresent(wanted -> ask(partition, wanted, turn));
        if (!log.flushes().demand(replication.notedOffset())) {
            burst.touch(partition, turn);
        }
        if (!replication.isEachAccountedFor()) {
            incomplete.add(partition);
        }
        return change.isPresent();
    }

    void forget(Partition partition) {
        led.remove(partition);
    }

    /**
     * Notes a follower's fetch, which shows that the follower has the records from {@code startOffset} to {@code
     * endOffset}. Some of them may be committed now. The caller has checked the fetch with {@link
     * Partition#checkFollower}.
     */
    public void fetched(Partition partition, FollowerId follower, long startOffset, long endOffset, ShardTurn turn) {
        Replication replication = replicationOf(partition);
        long logEndOffset = partition.log().logEndOffset();
        replication.fetched(follower, endOffset, logEndOffset, turn.steadyMs());
        replication
                .joins(
                        follower.brokerId(),
                        partition.highWatermark(),
                        partition.settings().minInSyncReplicas())
                .ifPresent(change -> ask(partition, change, turn));
        boolean startChanges = replication.noteLogStart(follower, startOffset);
        if (partition.advance(turn.steadyMs()) || startChanges) {
            burst.touch(partition, turn);
        }
        if (partition.log().health().isDamaged()) {
            giveUpLostStart(partition, turn);
        }
    }

    /**
     * Moves the start of a leader's log past the oldest segments if all replicas lack them. Operators free disks in this
     * way.
     */
    public void giveUpLostStart(Partition partition, ShardTurn turn) {
        if (!led.contains(partition)) {
            return;
        }
        PartitionLog log = partition.log();
        long before = log.logStartOffset();
        long start = Math.min(replicationOf(partition).firstOffsetOfFollowers(), log.firstStoredOffset());
        if (start > before && log.advanceLogStartOffset(start)) {
            LOG.warn(
                    "{} now begins at offset {}: the segments from offset {} on are missing on all replicas",
                    partition,
                    start,
                    before);
            burst.touch(partition, turn);
        }
    }

    /** Notes a batch with acks=all. Its receiver is told when the batch is written. */
    void staged(Partition partition, Consumer<AppendReply> to, ShardTurn turn) {
        if (!partition.isInSyncEnough() && turn.steadyMs() >= nextRefusalLineMs) {
            nextRefusalLineMs = turn.steadyMs() + REFUSAL_LINE_EVERY_MS;
            LOG.warn(
                    "{} refuses writes with NOT_ENOUGH_REPLICAS: its ISR is {}, and min.insync.replicas is {}. Other partitions may do so too",
                    partition,
                    replicationOf(partition).inSync(),
                    partition.settings().minInSyncReplicas());
        }
        if (to instanceof AppendReply.Receiver receiver) {
            note(new Staged(partition, receiver), turn);
        }
    }

    /**
     * Refuses all batches that wait for followers. From now on, refuses every batch that would have to wait for them.
     * The producers then look for another leader.
     */
    void endWaits(ShardTurn turn) {
        isOver = true;
        for (Partition partition : List.copyOf(led)) {
            failures.guarded(partition, turn, () -> {
                burst.finishNow(partition, turn);
                partition.fail(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            });
        }
    }

    private void note(Staged batch, ShardTurn turn) {
        if (staged.isEmpty()) {
            turn.atEndOfBurst(this::tellWritten);
        }
        staged.add(batch);
    }

    private void tellWritten(ShardTurn turn) {
        List<Staged> all = List.copyOf(staged);
        staged.clear();
        for (Staged batch : all) {
            if (batch.receiver().isAnswered()) {
                continue;
            }
            if (batch.partition().log().writes().borrowsBuffers()) {
                // The answer to an earlier batch led to another append to the same log. This batch is answered when
                // that append is written.
                note(batch, turn);
            } else if (isOver) {
                batch.partition().fail(ErrorCode.NOT_LEADER_OR_FOLLOWER);
            } else {
                batch.receiver().written();
            }
        }
    }

    private void ask(Partition partition, InSyncChange change, ShardTurn turn) {
        if (changes == null) {
            answered(partition, change, new InSyncAnswer.Unsent(), turn);
        } else {
            changes.ask(new InSyncChanges.Asked(
                    partition.topicId(),
                    partition.name().partition(),
                    change,
                    answer -> shard.sendEvenIfFull(later -> answered(partition, change, answer, later))));
        }
    }

    private void answered(Partition partition, InSyncChange change, InSyncAnswer answer, ShardTurn turn) {
        if (led.contains(partition)) {
            replicationOf(partition).answered(change, answer);
            burst.touch(partition, turn);
        }
    }

    /**
     * Looks for lagging followers again after half of {@code replica.lag.time.max.ms}. With the usual 30 s, a follower
     * that falls behind is found after 30 to 45 s.
     */
    private void lookForLagLater(Partition any, ShardTurn turn) {
        long pauseMs = Math.max(1, any.asLeader().followed().lagMaxMs() / 2);
        turn.timers().at(turn.nowMs() + pauseMs, nowMs -> lookForLag(turn));
    }

    private void lookForLag(ShardTurn turn) {
        List<Partition> all = List.copyOf(led);
        looksForLag = !all.isEmpty();
        Map<Integer, Long> found = new HashMap<>();
        Map<Integer, List<Partition>> dropped = new TreeMap<>();
        for (Partition partition : all) {
            replicationOf(partition)
                    .addLags(partition.log().logStartOffset(), partition.log().logEndOffset(), found);
            replicationOf(partition)
                    .lag(partition.log().logEndOffset(), turn.steadyMs())
                    .ifPresent(change -> {
                        for (int id : replicationOf(partition)
                                .inSync()
                                .filter(replica -> !change.has(replica))
                                .toList()) {
                            dropped.computeIfAbsent(id, any -> new ArrayList<>())
                                    .add(partition);
                        }
                        ask(partition, change, turn);
                    });
            // The high watermark may have waited for a follower that had nearly caught up. If this follower lags now,
            // the high watermark rises without it.
            burst.touch(partition, turn);
        }
        lags = Map.copyOf(found);
        dropped.forEach((id, partitions) -> LOG.warn(
                "Shrinking the ISR of {} partitions, such as {}: broker {} has not caught up within replica.lag.time.max.ms",
                partitions.size(),
                partitions.getFirst(),
                id));
        if (looksForLag) {
            lookForLagLater(all.getFirst(), turn);
        }
    }

    private static Replication replicationOf(Partition leader) {
        return leader.asLeader().replication();
    }

    Map<Integer, Long> lags() {
        return lags;
    }

    /**
     * The tombstones and markers that compaction must keep for other replicas.
     *
     * @param holdMs the limit for replicas that do not fetch. A full disk keeps nothing for them
     */
    public static TombstoneHold holdOf(Partition partition, long holdMs, ShardTurn turn) {
        long pauseMs = partition.settings().log().compaction().holdMs();
        return new TombstoneHold(
                partition.role() instanceof Role.Leader leader
                        ? leader.replication().awaitedOffset(pauseMs, turn.steadyMs())
                        : Long.MAX_VALUE,
                partition.lowestReplicaEndOffset(),
                partition.log().space().isShort(turn.nowMs()) ? 0 : holdMs);
    }

    /** The offset below which a follower may read. An election may rely on its log not growing past its note. */
    public static long boundOf(Partition partition, FollowerId follower) {
        Optional<AbsentLog> note = replicationOf(partition).noteOf(follower.brokerId());
        PartitionLog log = partition.log();
        if (note.isEmpty()) {
            return log.logEndOffset();
        }
        return note.get().isCoveredBy(log.logEndOffset(), log.epochs().entries())
                ? note.get().endOffset()
                : 0;
    }

    /** See {@link Replication#admitsFetch}. */
    public static boolean admitsFetch(Partition partition, FollowerId follower, long offset) {
        return replicationOf(partition)
                .admitsFetch(
                        follower,
                        offset,
                        partition.highWatermark(),
                        partition.log().logEndOffset());
    }

    /** See {@link Replication#holdBack}. */
    public static void holdBack(Partition partition, FollowerId follower) {
        replicationOf(partition).holdBack(follower.brokerId());
    }

    /** True if the follower is in sync, or the controller has been asked to add it. */
    public static boolean countsAsInSync(Partition partition, FollowerId follower) {
        return partition.role() instanceof Role.Leader leader
                && leader.replication().counted().contains(follower.brokerId());
    }
}
