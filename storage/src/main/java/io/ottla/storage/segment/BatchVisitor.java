package io.ottla.storage.segment;

import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.util.Optional;

/** Receives the headers of a segment's batches, on the thread that reads the segment. */
@FunctionalInterface
public interface BatchVisitor {
    /** Receives the next undamaged batch. The view {@code batch} is valid only during the call. */
    void visit(LogSegment segment, RecordBatch batch, int position) throws IOException;

    /** True if the batch's CRC must be checked before {@link #visit}, even if the batch was flushed. */
    default boolean doubts(RecordBatch header) {
        return false;
    }

    /** Called instead of {@link #visit} for a doubted batch whose CRC is wrong. Its offsets fit the segment. */
    default void passDamagedBatch(RecordBatch header) {}

    /**
     * Called instead of {@link #visit} if the transaction marker at {@code offset} is damaged. The producer's
     * transaction has ended there.
     */
    default void passDamagedMarker(long producerId, long offset) {}

    /** Called when damaged batches are skipped, which end before {@code toOffset}. The range may be empty. */
    default void passDamage(long fromOffset, long toOffset) {}

    /** The end of the damage at this offset, if an earlier run has found any; otherwise 0. A recovery goes on after it. */
    default long knownDamageEnd(long offset) {
        return 0;
    }

    /** True if a recovery goes on after a bad sector, which is no sign of a lost write. */
    default boolean passesBadSectors() {
        return true;
    }

    /**
     * Returns a reason to take a batch for damaged if it is the segment's last good one. The CRC covers neither its
     * offset nor its leader epoch. Only a recovery asks, and then ends the segment before the batch.
     *
     * @param dueOffset the end of the batch before it; its own offset if that batch is damaged
     */
    default Optional<String> doubtLast(RecordBatch batch, long dueOffset) {
        return Optional.empty();
    }
}
