package io.ottla.broker.data.partition;

import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.disk.Preload;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.cut.LogRetention;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies retention to the logs of one shard. Once they have together deleted a step's worth of segments, all wait for
 * as long as that has taken, so that requests are served in between. Owned by the shard.
 */
public final class RetentionSteps {
    private static final long PAUSE_MS_MAX = 200;

    private static final Logger LOG = LoggerFactory.getLogger(RetentionSteps.class);

    private final PartitionTable table;
    private final PartitionFailures failures;
    private final Burst burst;
    private final PartitionWrites writes;
    private final ShardFlushes flushes;
    private final Preloads preloads;
    private final SequencedSet<Partition> waiting = new LinkedHashSet<>();
    private final Set<Partition> preloading = new HashSet<>();
    private final FutureRecords futureRecords = new FutureRecords();

    /** The deleted segments since the last pause. */
    private int deletedSegments;

    private boolean pauses;

    RetentionSteps(
            PartitionTable table,
            PartitionFailures failures,
            Burst burst,
            PartitionWrites writes,
            ShardFlushes flushes,
            Preloads preloads) {
        this.table = table;
        this.failures = failures;
        this.burst = burst;
        this.writes = writes;
        this.flushes = flushes;
        this.preloads = preloads;
    }

    /** For any thread. */
    public FutureRecords futureRecords() {
        return futureRecords;
    }

    /** Like {@link #apply}, for a routine deletion: another thread first reads the pages that the deletion will use. */
    public void applySoon(Partition partition, ShardTurn turn) {
        Optional<Preload> preload = preloadOf(partition, turn.nowMs());
        if (preload.isEmpty()) {
            apply(partition, turn);
        } else if (preloading.add(partition)) {
            preloads.run(preload.get(), later -> {
                preloading.remove(partition);
                applyIfOnline(partition, later);
            });
        }
    }

    private static Optional<Preload> preloadOf(Partition partition, long nowMs) {
        LogRetention retention = partition.log().retention();
        try {
            return partition.leadership().leads() ? retention.preload(nowMs) : retention.preloadAsFollower(nowMs);
        } catch (Shortage shortage) {
            // The step meets the shortage too, and reports it.
            return Optional.empty();
        }
    }

    private void applyIfOnline(Partition partition, ShardTurn turn) {
        if (partition.isOnline() && !table.isClosing()) {
            failures.guarded(partition, turn, () -> apply(partition, turn));
        }
    }

    /** Deletes the segments that a log need not keep, in steps if they are many. Only its leader moves the start of a log. */
    public void apply(Partition partition, ShardTurn turn) {
        if (pauses || step(partition, turn)) {
            waiting.add(partition);
        }
        if (deletedSegments >= LogRetention.STEP_SEGMENTS || waiting.contains(partition)) {
            pause(turn);
        }
    }

    /**
     * Gives the bin the records that a client has just deleted, if it wants them. This must come before the new start of the
     * log is stored, since a recovery deletes all segments before that start.
     */
    public void binDeleted(Partition partition, ShardTurn turn) {
        LogRetention retention = partition.log().retention();
        try {
            if (retention.offerToBin(turn.nowMs())) {
                writeStaged(partition, turn);
                do {
                    retention.applyAsFollower(turn.nowMs());
                } while (retention.isUnfinished());
            }
        } catch (Shortage shortage) {
            LOG.warn("Could not keep the deleted records of {} in the bin: {}", partition, shortage.getMessage());
        }
    }

    /**
     * Frees a follower's disk as soon as its leader has deleted records, and fills its bin. At the next check of the
     * retention, the records would arrive in the bin minutes after the leader's copy.
     */
    public void followStart(Partition follower, ShardTurn turn) {
        LogRetention retention = follower.log().retention();
        try {
            if (retention.hasSegmentBeforeStart() || retention.offerToBin(turn.nowMs())) {
                applySoon(follower, turn);
            }
        } catch (Shortage shortage) {
            LOG.debug("The next check of the retention deals with the deleted records of {}", follower, shortage);
        }
    }

    private void pause(ShardTurn turn) {
        if (!pauses) {
            pauses = true;
            long begunMs = turn.steadyMs();
            // The clock is read once a turn, so only the next one knows the time of this step.
            turn.timers().at(turn.nowMs() + 1, nowMs -> goOnAfter(turn.steadyMs() - begunMs, turn));
        }
    }

    private void goOnAfter(long stepMs, ShardTurn turn) {
        if (stepMs <= 1) {
            goOn(turn);
        } else {
            turn.timers().at(turn.nowMs() + Math.min(stepMs, PAUSE_MS_MAX), nowMs -> goOn(turn));
        }
    }

    private void goOn(ShardTurn turn) {
        pauses = false;
        deletedSegments = 0;
        for (int i = 0; i < LogRetention.STEP_SEGMENTS && !pauses && !waiting.isEmpty(); i++) {
            applyIfOnline(waiting.removeFirst(), turn);
        }
        if (!waiting.isEmpty()) {
            pause(turn);
        }
    }

    /**
     * LogRetention also writes the staged batches. But if they cannot be written, for example to a full disk, only the
     * partition sends an error to their producers.
     */
    private void writeStaged(Partition partition, ShardTurn turn) {
        if (!partition.log().writes().isUnderWay()) {
            writes.write(partition, turn);
        }
    }

    /** Returns true if the log needs another step. */
    private boolean step(Partition partition, ShardTurn turn) {
        writeStaged(partition, turn);
        flushes.flushIfDue(partition, turn);
        try {
            int segments = partition.log().segmentCount();
            LogRetention retention = partition.log().retention();
            int deleted = partition.leadership().leads()
                    ? retention.apply(turn.nowMs())
                    : retention.applyAsFollower(turn.nowMs());
            deletedSegments += deleted;
            if (deleted > 0 || partition.log().segmentCount() > segments) {
                burst.touch(partition, turn);
            }
            futureRecords.note(
                    partition.name(),
                    partition.leadership().leads() ? retention.futureTimestamp(turn.nowMs()) : OptionalLong.empty());
            return retention.isUnfinished();
        } catch (Shortage shortage) {
            // The log is unchanged, and the next round tries again.
            LOG.warn("Could not delete old segments of {}; trying again later: {}", partition, shortage.getMessage());
            return false;
        }
    }
}
