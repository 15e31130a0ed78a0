package io.ottla.broker.data.partition;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.OffsetCheckpoint;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Queue;

/**
 * For each checkpoint file, a queue of the partitions whose offsets may have changed since {@link #take} last returned
 * them. Idle partitions are in no queue, so the next checkpoint skips them. Owned by a shard.
 */
public final class DirtyCheckpoints {
    private static final OffsetCheckpoint[] CHECKPOINTS = OffsetCheckpoint.values();
    private static final int ALL = (1 << CHECKPOINTS.length) - 1;

    private final Map<OffsetCheckpoint, Changed> changed = new EnumMap<>(OffsetCheckpoint.class);
    private Runnable hurryHighWatermarks = () -> {};

    /**
     * The changed partitions of one checkpoint file. While a partition is in the queue, {@code bit} is set in its
     * {@link Partition#queuedCheckpoints}.
     */
    private record Changed(int bit, Queue<Partition> queue) {}

    DirtyCheckpoints() {
        for (int i = 0; i < CHECKPOINTS.length; i++) {
            changed.put(CHECKPOINTS[i], new Changed(1 << i, new ArrayDeque<>()));
        }
    }

    /** Marks all offsets of a partition as possibly changed. */
    public void note(Partition partition) {
        int known = partition.queuedCheckpoints();
        if (known == ALL) {
            return;
        }
        for (OffsetCheckpoint checkpoint : CHECKPOINTS) {
            Changed checkpointed = changed.get(checkpoint);
            if ((known & checkpointed.bit()) == 0) {
                checkpointed.queue().add(partition);
            }
        }
        partition.setQueuedCheckpoints(ALL);
    }

    /** Sets the task that stores the high watermarks before their interval is over. */
    public void onUrgentHighWatermark(Runnable task) {
        hurryHighWatermarks = task;
    }

    /**
     * Notes that a follower's high watermark has risen to its leader's, and has it stored soon if an election may need it.
     *
     * <p>That is so if a leader epoch lies between that of the newly committed records and the present one. The leader of that
     * epoch may have other records at the same offsets. If the present leader loses its log, only a high watermark shows which were committed.
     */
    public void noteCommitted(Partition follower, long fromOffset) {
        int leaderEpoch = follower.leadership().epoch();
        if (follower.log().epochs().at(fromOffset).orElse(leaderEpoch) + 1 < leaderEpoch) {
            note(follower);
            hurryHighWatermarks.run();
        }
    }

    public boolean isEmpty(OffsetCheckpoint checkpoint) {
        return changed.get(checkpoint).queue().isEmpty();
    }

    /** Tells whether the shard still has this partition, and not a new one of the same name. */
    public interface Presence {
        boolean has(Partition partition);
    }

    /**
     * Removes up to {@code max} partitions from a checkpoint's queue, and returns their offsets. Leaves out partitions
     * that are gone, and those without an offset for this checkpoint.
     */
    public Map<TopicPartition, Long> take(OffsetCheckpoint checkpoint, int max, Presence here) {
        Queue<Partition> queue = changed.get(checkpoint).queue();
        int bit = changed.get(checkpoint).bit();
        Map<TopicPartition, Long> offsets = HashMap.newHashMap(Math.min(max, queue.size()));
        for (int i = 0; i < max && !queue.isEmpty(); i++) {
            Partition partition = queue.remove();
            partition.setQueuedCheckpoints(partition.queuedCheckpoints() & ~bit);
            // The offsets of a truncation must not reach the disk before its files. Its end notes the partition again.
            if (here.has(partition) && !partition.log().cuts().isUnderWay()) {
                offset(checkpoint, partition).ifPresent(offset -> offsets.put(partition.name(), offset));
            }
        }
        return offsets;
    }

    /** The offset that a checkpoint stores for the partition; empty when there is none. */
    private static OptionalLong offset(OffsetCheckpoint checkpoint, Partition partition) {
        return switch (checkpoint) {
            case RECOVERY_POINT -> OptionalLong.of(partition.log().recoveryPoint());
            case LOG_START_OFFSET -> OptionalLong.of(partition.log().logStartOffset());
            case HIGH_WATERMARK -> OptionalLong.of(partition.highWatermark());
            case CLEANER -> partition.log().compactor().cleanedOffset();
        };
    }
}
