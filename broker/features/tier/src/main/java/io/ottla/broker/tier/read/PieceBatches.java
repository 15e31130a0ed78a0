package io.ottla.broker.tier.read;

import io.ottla.broker.data.partition.Batches;
import io.ottla.storage.log.read.AtLeast;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.log.read.ReadResult;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.BatchOutline;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The batches of a piece that one reader may read.
 *
 * @param aborted has the aborted transactions of all these batches
 * @param isDoubtful true if some markers may be in a damaged local log
 * @param onFailure learns that the piece's file cannot be read
 */
record PieceBatches(
        Piece piece,
        BatchOutline first,
        int endPosition,
        List<AbortedTransaction> aborted,
        boolean isDoubtful,
        Consumer<IOException> onFailure)
        implements Batches {
    @Override
    public ReadResult read(int maxBytes, AtLeast atLeast) {
        int allowed = maxBytes;
        if (allowed < first.sizeInBytes()) {
            allowed = atLeast == AtLeast.ONE_BATCH ? first.sizeInBytes() : 0;
        }
        return piece.slice(first.position(), Math.min(allowed, endPosition - first.position()));
    }

    @Override
    public void walk(Predicate<BatchOutline> goesOn) {
        try {
            if (goesOn.test(first)) {
                piece.walk(
                        first.position() + first.sizeInBytes(),
                        first.lastOffset() + 1,
                        batch -> batch.position() < endPosition && goesOn.test(batch));
            }
        } catch (IOException unreadable) {
            onFailure.accept(unreadable);
        }
    }

    @Override
    public LogSlice slice(BatchOutline from, BatchOutline last) {
        return piece.slice(from.position(), last.position() - from.position() + last.sizeInBytes());
    }

    @Override
    public List<AbortedTransaction> abortedIn(LogSlice slice) {
        return abortedBefore(piece.boundOf(slice));
    }

    @Override
    public List<AbortedTransaction> abortedBefore(long offset) {
        // A transaction whose marker the client never sees would hide the producer's next one.
        return aborted.stream()
                .filter(transaction ->
                        transaction.lastOffset() >= first.baseOffset() && transaction.firstOffset() < offset)
                .toList();
    }

    @Override
    public boolean mayLackMarker(LogSlice slice) {
        return isDoubtful;
    }
}
