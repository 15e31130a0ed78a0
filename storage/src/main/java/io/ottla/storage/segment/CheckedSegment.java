package io.ottla.storage.segment;

import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The indexes of a closed segment whose batches are all sound, each in its format on disk. The files of the two sparse
 * indexes have no checksums, so these are built anew from the batches.
 *
 * @param maxTimestampMs negative if no record has a timestamp
 */
public record CheckedSegment(
        long maxTimestampMs, ByteBuffer offsetIndex, ByteBuffer timeIndex, ByteBuffer transactionIndex) {
    private static final int INDEX_INTERVAL_BYTES = 4096;

    /**
     * Reads the whole segment.
     *
     * @throws CorruptLogException when a batch or the transaction index is damaged
     */
    public static CheckedSegment of(LogSegment segment, SegmentCheck.Expected expected) throws IOException {
        Optional<BatchPlace> first = segment.find(segment.baseOffset());
        if (first.isPresent()) {
            Optional<Damage> damage = new SegmentCheck(segment, expected)
                    .run(segment.baseOffset(), first.get(), 0, Long.MAX_VALUE)
                    .damage();
            if (damage.isPresent()) {
                throw new CorruptLogException(damage.get());
            }
        }
        Indexer indexer = new Indexer(segment.sizeBytes() / INDEX_INTERVAL_BYTES + 1);
        segment.forEachBatch(segment.baseOffset(), expected.endOffset(), indexer);
        indexer.indexTime();
        return new CheckedSegment(
                indexer.maxTimestampMs, indexer.offsets.flip(), indexer.times.flip(), transactionsOf(segment));
    }

    private static ByteBuffer transactionsOf(LogSegment segment) throws IOException {
        List<AbortedTransaction> aborted = new ArrayList<>();
        segment.collectAborted(Long.MIN_VALUE, Long.MAX_VALUE, aborted);
        if (aborted.stream().mapToInt(AbortedTransaction::checksum).sum()
                != segment.facts().abortedChecksum()) {
            throw segment.file()
                    .damagedIndex("The transaction index of " + segment.file().path() + " has changed on disk");
        }
        ByteBuffer index = ByteBuffer.allocate(aborted.size() * AbortedTransaction.SIZE);
        aborted.forEach(transaction -> transaction.put(index));
        return index.flip();
    }

    private static final class Indexer implements BatchVisitor {
        private final ByteBuffer offsets;
        private final ByteBuffer times;
        private long maxTimestampMs = RecordBatch.NO_TIMESTAMP;
        private int maxTimestampDelta;
        private long indexedMs = RecordBatch.NO_TIMESTAMP;
        private int indexedPosition;

        Indexer(int entriesMax) {
            offsets = ByteBuffer.allocate(entriesMax * IndexLayout.OFFSET.entrySize());
            times = ByteBuffer.allocate(entriesMax * IndexLayout.TIME.entrySize());
        }

        @Override
        public void visit(LogSegment segment, RecordBatch batch, int position) {
            int offsetDelta = (int) (batch.lastOffset() - segment.baseOffset());
            if (batch.maxTimestamp() > maxTimestampMs) {
                maxTimestampMs = batch.maxTimestamp();
                maxTimestampDelta = offsetDelta;
            }
            if (position - indexedPosition > INDEX_INTERVAL_BYTES) {
                IndexLayout.OFFSET.put(offsets, offsetDelta, position);
                indexedPosition = position;
                indexTime();
            }
        }

        void indexTime() {
            if (maxTimestampMs > indexedMs) {
                IndexLayout.TIME.put(times, maxTimestampMs, maxTimestampDelta);
                indexedMs = maxTimestampMs;
            }
        }
    }
}
