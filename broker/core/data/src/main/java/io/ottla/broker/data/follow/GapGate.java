package io.ottla.broker.data.follow;

import io.ottla.broker.data.partition.CompactionNews;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.CompactionMarks;
import io.ottla.storage.log.GapSource;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.producer.ProducerView;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Gives each {@link GapPermit} of a shard its facts, and reports the logs that are stale. Owned by the shard. */
final class GapGate {
    /** Empty until the repairs have started. A stale log waits for that. */
    private Optional<StuckFollowers> repairs = Optional.empty();

    void reportTo(StuckFollowers listener) {
        repairs = Optional.of(listener);
    }

    Optional<StuckFollowers> repairs() {
        return repairs;
    }

    /**
     * Notes an answer before its batches are staged. This may write to the log's folder.
     *
     * @param sentMs the time of day at which the request was sent
     * @return tells whether the log may go on past a gap in this answer. If so, it stores what it inherits with the gap
     */
    BooleanSupplier answered(CopiedPartition one, PartitionData data, ByteBuffer records, long sentMs, ShardTurn turn) {
        Partition partition = one.partition();
        PartitionLog log = partition.log();
        Optional<CompactionNews> news = CompactionNews.in(data);
        Optional<CompactionMarks> theirs = news.map(CompactionNews::marks);
        partition.noteLacked(news.isPresent() ? news.get().lackedOffset() : Long.MAX_VALUE);
        // Compaction leaves uncommitted records alone.
        boolean lacksNothing = partition.leadership().inSync() && log.logEndOffset() >= data.highWatermark();
        // A log keeps its gaps when its topic is no longer compacted.
        boolean isHarmless = lacksNothing
                || (news.isEmpty() && !partition.settings().log().cleanup().compacts());
        if (!isHarmless) {
            forgetDeletedTransactions(log, turn.nowMs());
            renew(one, theirs, records, sentMs, turn.nowMs());
        }
        if (records.hasRemaining()) {
            log.compactor()
                    .marks()
                    .beforeCopy(theirs.map(CompactionMarks::cleanedOffset).orElse(0L));
        }
        return isHarmless ? () -> true : () -> pass(one, theirs, data.highWatermark(), turn);
    }

    /** An empty log passes any gap, so it must not wait for a marker that the gap may have held. */
    private static void forgetDeletedTransactions(PartitionLog log, long nowMs) {
        if (log.logStartOffset() == log.stagedEndOffset()
                && !log.producers().inTransaction().isEmpty()) {
            log.truncateFullyAndStartAt(log.logEndOffset(), nowMs);
        }
    }

    private static void renew(
            CopiedPartition one, Optional<CompactionMarks> theirs, ByteBuffer records, long sentMs, long nowMs) {
        PartitionLog log = one.partition().log();
        GapPermit.Copy copy = new GapPermit.Copy(
                log.logEndOffset() == log.logStartOffset(),
                log.logEndOffset(),
                log.compactor().marks().get().cleanedOffset(),
                log.producers().inTransaction().stream()
                        .map(ProducerView::producerId)
                        .toList());
        one.permit()
                .answered(
                        copy,
                        theirs.map(CompactionMarks::removedOffset).orElse(0L),
                        () -> RangeReads.soundIn(records.duplicate(), log.logEndOffset(), Long.MAX_VALUE),
                        one.partition().settings().log().compaction(),
                        sentMs,
                        nowMs);
    }

    private boolean pass(CopiedPartition one, Optional<CompactionMarks> theirs, long highWatermark, ShardTurn turn) {
        PartitionLog log = one.partition().log();
        long removedOffset = theirs.map(CompactionMarks::removedOffset).orElse(highWatermark);
        if (theirs.isEmpty() || log.stagedEndOffset() < removedOffset) {
            if (!isPermitted(one, turn)) {
                return false;
            }
            log.compactor().marks().raiseRemoved(removedOffset);
        }
        log.cuts().gaps().note(new GapSource(highWatermark, one.askedEpoch()));
        return true;
    }

    private boolean isPermitted(CopiedPartition one, ShardTurn turn) {
        Partition partition = one.partition();
        boolean isValid = one.permit().isValid(partition.settings().log().compaction(), turn.nowMs());
        // The batches before the gap are written first. They may end a transaction.
        if (!isValid && !partition.log().hasStaged() && repairs.isPresent()) {
            repairs.get().stale(partition, turn);
            one.awaitRebuild();
        }
        return isValid;
    }
}
