package io.ottla.storage.log.recovery;

import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.log.state.Segments;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Compares the stored leader epochs, which have no checksum, with a few batches. A wrong entry would mislead an
 * election, and make followers cut their logs.
 */
record EpochProbe(LeaderEpochCache epochs, Segments segments, long firstOffset, long logEndOffset) {
    /** Replicas differ in their newest epochs. Each entry costs two reads at each start. */
    private static final int ENTRIES_MAX = 4;

    /** True if batches at the log's end, or on either side of an epoch's start, contradict the entries. */
    boolean findsWrongEntry() throws IOException {
        List<EpochEntry> entries = epochs.entries();
        for (EpochEntry entry : entries.subList(Math.max(0, entries.size() - ENTRIES_MAX), entries.size())) {
            if (isWrongAt(entry.startOffset() - 1) || isWrongAt(entry.startOffset())) {
                return true;
            }
        }
        return isWrongAt(logEndOffset - 1);
    }

    /** A neighbour must confirm the batch's epoch. Otherwise the batch may be the damaged one, and a read finds that. */
    private boolean isWrongAt(long offset) throws IOException {
        Optional<RecordBatch> batch = headerAt(offset);
        int epoch = epochOf(batch);
        return epoch >= 0
                && epoch != epochs.epochForOffset(offset).orElse(epoch)
                && (epoch == epochOf(headerAt(batch.orElseThrow().baseOffset() - 1))
                        || epoch == epochOf(headerAt(batch.orElseThrow().nextOffset())));
    }

    private static int epochOf(Optional<RecordBatch> batch) {
        return batch.map(RecordBatch::partitionLeaderEpoch).orElse(RecordBatch.NO_LEADER_EPOCH);
    }

    private Optional<RecordBatch> headerAt(long offset) throws IOException {
        return offset < firstOffset || offset >= logEndOffset
                ? Optional.empty()
                : segments.get(segments.floor(offset)).headerAt(offset);
    }
}
