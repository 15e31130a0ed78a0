package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.compaction.CompactionConfig;
import io.ottla.storage.log.GapSource;
import io.ottla.storage.log.partition.PartitionLog;
import java.util.function.BooleanSupplier;

/** Gives each {@link GapPermit} of a shard its facts, and reports the logs that are stale. Owned by the shard. */
final class GapGate {
    /** Until the repairs have started, a stale log waits. */
    private StaleLogs stale = (partition, turn) -> true;

    void reportTo(StaleLogs listener) {
        stale = listener;
    }

    /**
     * Notes an answer before its batches are staged.
     *
     * @param sentMs the time of day at which the request was sent
     * @return tells whether the log may go on past a gap in this answer. If so, it stores the {@link GapSource}
     */
    BooleanSupplier answered(CopiedPartition one, long leaderHighWatermark, long sentMs, ShardTurn turn) {
        Partition partition = one.partition();
        PartitionLog log = partition.log();
        // Compaction leaves uncommitted records alone.
        boolean lacksNothing = partition.leadership().inSync() && log.logEndOffset() >= leaderHighWatermark;
        if (lacksNothing || !partition.settings().log().cleanup().compacts()) {
            return () -> true;
        }
        CompactionConfig config = partition.settings().log().compaction();
        GapPermit permit = one.permit();
        permit.answered(log.logEndOffset() == log.logStartOffset(), config, sentMs, turn.nowMs());
        return () -> {
            if (!permit.isValid(config, turn.nowMs()) && mayGoOn(partition, config, turn)) {
                permit.grant(sentMs);
            }
            boolean mayPass = permit.isValid(config, turn.nowMs());
            if (mayPass) {
                log.cuts().gaps().note(new GapSource(leaderHighWatermark, one.askedEpoch()));
            }
            return mayPass;
        };
    }

    private boolean mayGoOn(Partition partition, CompactionConfig config, ShardTurn turn) {
        PartitionLog log = partition.log();
        // The batches before the gap are written first, since they may be recent.
        return !log.hasStaged()
                && (GapPermit.isRecent(log.search().lastTimestamp(), config, turn.nowMs())
                        || !stale.copyAnew(partition, turn));
    }
}
