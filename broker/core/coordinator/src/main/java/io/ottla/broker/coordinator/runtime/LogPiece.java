package io.ottla.broker.coordinator.runtime;

import io.ottla.storage.segment.LegacyMessage;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.ControlType;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Some consecutive batches of a coordinator's log, decoded. Immutable; may be read on any thread.
 *
 * @param entries the piece's events and ends of transactions, in order
 * @param nextOffset where the next piece begins
 * @param unknownRecords the number of records of unknown types, which are skipped
 * @param damaged the offsets of each skipped batch that is damaged, as text for an error message
 */
record LogPiece<E extends CoordinatorEvent>(
        List<Entry<E>> entries, long nextOffset, int unknownRecords, List<String> damaged) {
    /**
     * The largest size of a batch after decompression. Coordinators write no larger batches, but a tool that writes to
     * an internal topic might.
     */
    static final int UNPACKED_BYTES_MAX = 64 << 20;

    sealed interface Entry<E> {
        record Event<E>(long offset, E event) implements Entry<E> {}

        /** An event in a transaction. It counts only if the producer commits. */
        record Pending<E>(long producerId, E event) implements Entry<E> {}

        record TransactionEnd<E>(long producerId, boolean committed) implements Entry<E> {}
    }

    /**
     * Decodes all complete batches in {@code bytes}.
     *
     * @param fromOffset the first offset to return; the first batch may begin before it
     * @throws MalformedMessage when a record cannot be read
     */
    static <E extends CoordinatorEvent> LogPiece<E> read(
            ByteBuffer bytes, long fromOffset, CoordinatorKind<?, E, ?> kind) {
        List<Entry<E>> entries = new ArrayList<>();
        long nextOffset = fromOffset;
        int unknown = 0;
        List<String> damaged = new ArrayList<>();
        BatchCursor cursor = new BatchCursor(bytes);
        while (cursor.advance()) {
            RecordBatch header = LegacyMessage.headerOf(cursor.batch());
            nextOffset = header.nextOffset();
            if (!LegacyBatch.isIntact(cursor.batch())) {
                damaged.add("offsets " + header.baseOffset() + " to " + header.lastOffset());
                continue;
            }
            RecordBatch batch = LegacyBatch.upgraded(cursor.batch(), UNPACKED_BYTES_MAX);
            try (RecordReader records = RecordReader.open(batch, UNPACKED_BYTES_MAX)) {
                while (records.hasNext()) {
                    BatchRecord record = records.next();
                    if (record.offset() < fromOffset) {
                        continue;
                    }
                    Optional<Entry<E>> entry = batch.isControl() ? control(batch, record) : entry(batch, record, kind);
                    entry.ifPresent(entries::add);
                    if (entry.isEmpty() && !batch.isControl()) {
                        unknown++;
                    }
                }
            }
        }

        return new LogPiece<>(entries, nextOffset, unknown, damaged);
    }

    private static <E> Optional<Entry<E>> control(RecordBatch batch, BatchRecord record) {
        return switch (ControlType.of(record)) {
            case COMMIT -> Optional.of(new Entry.TransactionEnd<>(batch.producerId(), true));
            case ABORT -> Optional.of(new Entry.TransactionEnd<>(batch.producerId(), false));
            default -> Optional.empty();
        };
    }

    private static <E extends CoordinatorEvent> Optional<Entry<E>> entry(
            RecordBatch batch, BatchRecord record, CoordinatorKind<?, E, ?> kind) {
        if (record.key() == null) {
            return Optional.empty();
        }
        return kind.read(record.key(), record.value())
                .map(event -> batch.isTransactional()
                        ? new Entry.Pending<>(batch.producerId(), event)
                        : new Entry.Event<>(record.offset(), event));
    }
}
