package io.ottla.broker.testing.steer;

import io.ottla.broker.data.partition.Burst;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.TopicSettings;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.Moment;
import io.ottla.storage.compaction.Compaction;
import io.ottla.storage.compaction.DirtyRange;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.compact.CompactionTask;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.Map;
import java.util.Optional;

/**
 * Compacts a log with the cleaner's code, whether or not that is due. It takes a single turn of the shard, so that it
 * cannot meet the cleaner. The shard's other partitions wait meanwhile.
 */
enum ForcedCompaction {
    KEEPING_TOMBSTONES,
    DROPPING_TOMBSTONES;

    private static final long MAP_BYTES = 16 << 20;
    private static final double MAP_LOAD_FACTOR = 0.9;
    private static final int BUFFER_BYTES = 256 << 10;

    /** Returns false if the log cannot be compacted now. */
    boolean run(Burst burst, Disk disk, Partition partition, ShardTurn turn) {
        PartitionLog log = partition.log();
        if (log.logStartOffset() == log.logEndOffset()) {
            return true;
        }
        if (log.isBusy() || log.hasStaged()) {
            return false;
        }
        log.roll(turn.nowMs());
        log.flushes().flushAll();
        burst.touch(partition, turn);
        Optional<DirtyRange> range = rangeWithoutLag(partition, turn.nowMs());
        if (range.isEmpty()) {
            return false;
        }
        long endOffset = range.get().firstUncleanableOffset();
        var tools = new Compaction.Tools(
                disk, MAP_BYTES, MAP_LOAD_FACTOR, BUFFER_BYTES, TopicSettings.REPACKED_BYTES_MAX, bytes -> {});
        // The first pass gives each tombstone its end. The second pass acts as if that time had come.
        long retentionMs = partition.settings().log().compaction().deleteRetentionMs();
        return pass(log, endOffset, tools, turn.nowMs(), 0)
                && (this == KEEPING_TOMBSTONES || pass(log, endOffset, tools, turn.nowMs(), retentionMs));
    }

    private static Optional<DirtyRange> rangeWithoutLag(Partition partition, long nowMs) {
        partition.log().configure(LogConfig.of(Map.of("cleanup.policy", "compact")));
        try {
            return partition.log().compactor().dirtyRange(nowMs);
        } finally {
            partition.log().configure(partition.settings().log());
        }
    }

    private static boolean pass(PartitionLog log, long endOffset, Compaction.Tools tools, long nowMs, long aheadMs) {
        long cleanedOffset = log.logStartOffset();
        while (cleanedOffset < endOffset) {
            CompactionTask task = log.compactor()
                    .beginAsOf(new DirtyRange(cleanedOffset, endOffset, 0, 0, 0), tools, Moment.later(nowMs, aheadMs));
            CompactionTask.Step step;
            do {
                step = task.next();
            } while (log.compactor().take(task, step, nowMs));
            if (!(step instanceof CompactionTask.Step.Done done) || done.cleanedOffset() <= cleanedOffset) {
                return false;
            }
            cleanedOffset = done.cleanedOffset();
        }
        return true;
    }
}
