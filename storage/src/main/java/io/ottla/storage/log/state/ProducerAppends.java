package io.ottla.storage.log.state;

import io.ottla.storage.producer.CompletedTransaction;
import io.ottla.storage.producer.ProducerAppend;
import io.ottla.storage.producer.ProducerStateTable;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.LogSegment;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.ControlType;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.batch.TransactionMarker;
import io.ottla.wire.io.MalformedMessage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Makes a {@link ProducerAppend} from a batch. The log needs it to update the state of the batch's producer. */
public final class ProducerAppends {
    /** A marker has only a few bytes, so a larger control batch is damaged. */
    private static final int MARKER_BYTES_MAX = 64 * 1024;

    /** The records of most batches are stamped within this time. An error of that size is harmless to an expiry. */
    private static final long USUAL_SPAN_MS = 1_000;

    private ProducerAppends() {}

    /**
     * The data of a batch of records.
     *
     * @param firstOffset the batch's first offset in this log. Before the append, the batch itself may have another one
     */
    public static ProducerAppend.Records records(RecordBatch batch, long firstOffset) {
        return new ProducerAppend.Records(
                batch.producerId(),
                batch.producerEpoch(),
                batch.baseSequence(),
                batch.lastSequence(),
                firstOffset,
                firstOffset + batch.lastOffsetDelta(),
                batch.maxTimestamp(),
                batch.isTransactional());
    }

    /**
     * True if a header tells of a new producer, epoch, sequence or transaction. One flipped bit in it could fence a
     * producer, let it expire, or begin a transaction that nobody ends. A header that the table expects confirms itself,
     * if its number of records confirms its last sequence, and its first timestamp its largest.
     */
    public static boolean isNews(RecordBatch header, ProducerStateTable producers) {
        return header.producerId() != RecordBatch.NO_PRODUCER_ID
                && (header.recordCount() != header.lastOffsetDelta() + 1
                        || !hasUsualSpan(header)
                        || !producers.expects(records(header, header.baseOffset())));
    }

    private static boolean hasUsualSpan(RecordBatch header) {
        long spanMs = header.maxTimestamp() - header.baseTimestamp();
        return -USUAL_SPAN_MS <= spanMs && spanMs <= USUAL_SPAN_MS;
    }

    /** The data of a marker; empty for control batches that do not end a transaction. */
    public static Optional<ProducerAppend.Marker> marker(RecordBatch batch, long firstOffset) {
        try (RecordReader records = RecordReader.open(batch, MARKER_BYTES_MAX)) {
            if (!records.hasNext()) {
                return Optional.empty();
            }
            BatchRecord record = records.next();
            ControlType type = ControlType.of(record);
            if (type != ControlType.COMMIT && type != ControlType.ABORT) {
                return Optional.empty();
            }
            TransactionMarker marker = TransactionMarker.of(record);
            return Optional.of(new ProducerAppend.Marker(
                    batch.producerId(),
                    batch.producerEpoch(),
                    marker.coordinatorEpoch(),
                    marker.commit(),
                    firstOffset,
                    record.timestamp()));
        }
    }

    /** The data of a batch in a segment's file; empty when the batch has no producer. */
    public static Optional<ProducerAppend> read(LogSegment segment, RecordBatch header, int position)
            throws IOException {
        if (!header.hasProducerId()) {
            return Optional.empty();
        }
        if (!header.isControl()) {
            return Optional.of(records(header, header.baseOffset()));
        }
        if (header.sizeInBytes() > MARKER_BYTES_MAX) {
            throw segment.damagedAt(
                    header.baseOffset(), position, "a control batch cannot have " + header.sizeInBytes() + " bytes");
        }
        ByteBuffer whole = ByteBuffer.allocate(header.sizeInBytes());
        segment.readBatches(header.baseOffset(), position, whole);
        try {
            return marker(RecordBatch.at(whole, 0), header.baseOffset()).map(ProducerAppend.class::cast);
        } catch (MalformedMessage unreadable) {
            throw segment.damagedAt(header.baseOffset(), position, unreadable.getMessage());
        }
    }

    /** The entry for the transaction index. */
    public static AbortedTransaction aborted(CompletedTransaction transaction) {
        return new AbortedTransaction(
                transaction.producerId(),
                transaction.firstOffset(),
                transaction.lastOffset(),
                transaction.lastStableOffset());
    }
}
