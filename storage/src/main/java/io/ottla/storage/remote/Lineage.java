package io.ottla.storage.remote;

import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.batch.RecordBatch;
import java.util.List;

/**
 * The leader epochs of a log or a segment, from {@code startOffset} up to {@code endOffset}, which is excluded.
 *
 * @param epochs oldest first. Records before the first of them have no epoch
 */
public record Lineage(List<EpochEntry> epochs, long startOffset, long endOffset) {
    public static Lineage of(PartitionLog log) {
        return new Lineage(log.epochs().entries(), log.logStartOffset(), log.logEndOffset());
    }

    /**
     * The offset after the last record that both have; 0 if they share none. Two logs that give one offset the same
     * epoch also agree on all records before it.
     */
    public long sharedUntil(Lineage other) {
        int mine = epochs.size() - 1;
        int theirs = other.epochs.size() - 1;
        while (mine >= -1 && theirs >= -1) {
            int order = Integer.compare(epoch(mine), other.epoch(theirs));
            long end = Math.min(start(mine + 1), other.start(theirs + 1));
            if (order == 0 && Math.max(start(mine), other.start(theirs)) < end) {
                return end;
            }
            if (order >= 0) {
                mine--;
            }
            if (order <= 0) {
                theirs--;
            }
        }
        return 0;
    }

    /** The offset after the records of {@code epoch} and of all epochs before it. */
    public long endOf(int epoch) {
        return start(
                (int) epochs.stream().filter(entry -> entry.epoch() <= epoch).count());
    }

    /** The epochs with records in a range. None begins before {@code fromOffset}. */
    public List<EpochEntry> within(long fromOffset, long toOffset) {
        LeaderEpochCache part = new LeaderEpochCache(epochs);
        part.truncateFromEnd(toOffset);
        part.truncateFromStart(fromOffset);
        return part.entries();
    }

    /** The index -1 stands for the records without an epoch. */
    private int epoch(int index) {
        return index < 0 ? RecordBatch.NO_LEADER_EPOCH : epochs.get(index).epoch();
    }

    private long start(int index) {
        if (index < 0) {
            return startOffset;
        }
        return index < epochs.size() ? Math.min(epochs.get(index).startOffset(), endOffset) : endOffset;
    }
}
