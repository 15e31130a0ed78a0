package io.ottla.storage.log;

import io.ottla.storage.Invariant;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.producer.ProducerSnapshot;
import java.util.List;

/**
 * The facts with which a log continues after records that it does not have on disk.
 *
 * @param endOffset the offset after these records
 * @param epochs their leader epochs, oldest first
 * @param producers the producers at {@code endOffset}
 */
public record LogPast(long logStartOffset, long endOffset, List<EpochEntry> epochs, ProducerSnapshot producers) {
    public LogPast {
        Invariant.check(
                logStartOffset <= endOffset, "the log's start is never above its end", logStartOffset, endOffset);
        LeaderEpochCache within = new LeaderEpochCache(epochs);
        within.truncateFromStart(logStartOffset);
        within.truncateFromEnd(endOffset);
        epochs = within.entries();
    }

    /** The same past, from a later start on. */
    public LogPast startingAt(long offset) {
        return new LogPast(offset, endOffset, epochs, producers);
    }

    /** The size of the files that a log writes for it. */
    public int sizeBytes() {
        return Math.toIntExact(producers.sizeBytes())
                + LeaderEpochCheckpoint.encode(epochs).remaining();
    }
}
