package io.ottla.storage.remote;

import io.ottla.storage.epoch.EpochEntry;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;

/**
 * A segment in the bucket, as its manifest describes it. Immutable.
 *
 * @param id random for each attempt to upload
 * @param nextOffset the offset after the segment
 * @param maxTimestampMs negative if no record has a timestamp
 * @param epochs the leader epochs within the segment, oldest first
 * @param indexes the place of each kind in the object {@code .indexes}
 * @param arrivedMs the arrival of its last record, if that is after all its timestamps; otherwise negative
 */
public record RemoteSegment(
        RemotePartition partition,
        Uuid id,
        long baseOffset,
        long nextOffset,
        int sizeBytes,
        long maxTimestampMs,
        List<EpochEntry> epochs,
        Map<IndexKind, Place> indexes,
        int brokerId,
        long uploadedMs,
        long arrivedMs) {

    public record Place(int position, int sizeBytes) {
        public static final Place NONE = new Place(0, 0);
    }

    public boolean hasAbortedTransactions() {
        return indexes.get(IndexKind.TRANSACTION).sizeBytes() > 0;
    }

    /** The size of the object {@code .indexes}. */
    public long indexesBytes() {
        return JoinedIndexes.sizeBytes(this);
    }

    /** The epoch of the last record; -1 if it has none. */
    public int lastEpoch() {
        return epochs.isEmpty() ? RecordBatch.NO_LEADER_EPOCH : epochs.getLast().epoch();
    }

    public Lineage lineage() {
        return new Lineage(epochs, baseOffset, nextOffset);
    }
}
