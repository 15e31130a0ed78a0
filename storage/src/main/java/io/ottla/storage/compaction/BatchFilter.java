package io.ottla.storage.compaction;

import io.ottla.storage.Moment;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.BatchRecord;
import io.ottla.wire.batch.ControlType;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.RecordReader;
import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.function.LongPredicate;

/**
 * Decides what stays of each batch of a log, from the first batch on. Owned by a {@link Compaction}.
 *
 * <ul>
 *   <li>Deleted records that the bin needs stay. They lie before the log's start, so no reader sees them.
 *   <li>Records of aborted transactions are removed.
 *   <li>Any other record stays if it is the last one of its key.
 *   <li>A tombstone stays only until the delete horizon of its batch. Until then, slow readers can still see it. The
 *       first compaction of the batch sets this horizon.
 *   <li>A transaction's marker gets a delete horizon when the log has no other records of the transaction.
 *   <li>The records that stay keep their offsets and sequences.
 * </ul>
 */
final class BatchFilter {
    private static final int SHARED_ROOM_BYTES_MAX = 1 << 20;

    private final OffsetMap keys;
    private final CleanedTransactions transactions;
    private final LastRecords lastRecords;
    private final LongPredicate isBinned;
    private Limits limits;
    private final CompactionCount count;
    /**
     * True if a batch stays unchanged because of its size. It may have records that later tombstones delete, so these
     * tombstones must stay.
     */
    private boolean keepsOldRecords;

    private long removedOffset;

    /** Rebuilt batches share it. Garbage of the log's size would stop all requests for many collections. */
    private ByteBuffer room = ByteBuffer.allocate(0);

    /**
     * The limits of one compaction.
     *
     * @param mappedOffset the {@link OffsetMap} has no keys of the records from this offset on, and these records stay.
     *     The map also lacks the keys of the part that earlier compactions have cleaned
     * @param highWatermark the end of the committed records. The batch that ends there stays, even without records. It
     *     may be the log's last batch, which shows where the log ends
     * @param horizonMs the delete horizon that this compaction gives to batches; {@link Moment#NEVER} to give none
     * @param unpackedBytesMax the largest unpacked size of a compressed batch. Larger batches stay unchanged
     */
    record Limits(
            long mappedOffset,
            long highWatermark,
            long nowMs,
            TombstoneHold hold,
            long horizonMs,
            int unpackedBytesMax) {}

    /** The decision about a batch. */
    sealed interface Verdict {
        /** Remove the whole batch. */
        record Dropped() implements Verdict {}

        /** Copy the batch unchanged. */
        record Kept() implements Verdict {}

        /** Write this batch instead. It is valid until the next verdict. */
        record Replaced(ByteBuffer batch) implements Verdict {}
    }

    BatchFilter(
            OffsetMap keys,
            CleanedTransactions transactions,
            LastRecords lastRecords,
            LongPredicate isBinned,
            Limits limits,
            CompactionCount count) {
        this.keys = keys;
        this.transactions = transactions;
        this.lastRecords = lastRecords;
        this.isBinned = isBinned;
        this.limits = limits;
        this.count = count;
    }

    /** @param stillAborted the aborted transactions of which records are left. This method adds to the list */
    Verdict filter(RecordBatch batch, List<AbortedTransaction> stillAborted) {
        return batch.isControl() ? filterControl(batch, stillAborted) : filterRecords(batch);
    }

    /** The offset after the last tombstone or marker that has expired so far; 0 if none has. */
    long removedOffset() {
        return removedOffset;
    }

    /** From now on, none expires or gets a horizon. The records that they delete or abort may still be in the log. */
    void keepTombstonesAndMarkers() {
        limits = new Limits(
                limits.mappedOffset(),
                limits.highWatermark(),
                limits.nowMs(),
                TombstoneHold.ALL,
                Moment.NEVER,
                limits.unpackedBytesMax());
    }

    /** Decides about a legacy message whose records are unknown. */
    Verdict keepUnread() {
        keepsOldRecords = true;
        return new Verdict.Kept();
    }

    private Verdict filterControl(RecordBatch batch, List<AbortedTransaction> stillAborted) {
        CleanedTransactions.Marker marker = transactions.marker(batch, typeOf(batch));
        marker.stillAborted().ifPresent(stillAborted::add);
        OptionalLong horizonMs = batch.deleteHorizonMs();
        if (isBinned.test(batch.baseOffset())) {
            count.read(batch.recordCount());
            count.kept(batch.recordCount());
            return new Verdict.Kept();
        }
        boolean discard = marker.mayGo() && isExpired(batch);
        count.read(batch.recordCount());
        if (discard && batch.recordCount() > 0) {
            removedOffset = batch.nextOffset();
        }
        if (discard || batch.recordCount() == 0) {
            return withoutRecords(batch);
        }
        count.kept(batch.recordCount());
        boolean needsHorizon = marker.mayGo() && horizonMs.isEmpty() && limits.horizonMs() != Moment.NEVER;
        return needsHorizon ? rebuilt(batch, place -> true, OptionalLong.of(limits.horizonMs())) : new Verdict.Kept();
    }

    private Optional<ControlType> typeOf(RecordBatch batch) {
        try (RecordReader records = RecordReader.open(batch, limits.unpackedBytesMax())) {
            return records.hasNext() ? Optional.of(ControlType.of(records.next())) : Optional.empty();
        }
    }

    private Verdict filterRecords(RecordBatch batch) {
        count.read(batch.recordCount());
        boolean isWhollyBinned = isBinned.test(batch.baseOffset()) && isBinned.test(batch.lastOffset());
        if (transactions.noteRecords(batch) && !isWhollyBinned) {
            return withoutRecords(batch);
        }
        if (isWhollyBinned || batch.baseOffset() >= limits.mappedOffset()) {
            count.kept(batch.recordCount());
            return new Verdict.Kept();
        }
        Remains remains;
        try {
            remains = remainsOf(batch);
        } catch (MalformedMessage unreadable) {
            count.kept(batch.recordCount());
            return new Verdict.Kept();
        }
        int keptCount = remains.places().cardinality();
        if (keptCount == 0) {
            return withoutRecords(batch);
        }
        boolean needsHorizon =
                remains.tombstones() && batch.deleteHorizonMs().isEmpty() && limits.horizonMs() != Moment.NEVER;
        if (remains.unpackedBytes() > limits.unpackedBytesMax()
                || (keptCount == batch.recordCount() && !needsHorizon)) {
            // A batch that is too large stays whole. It may have records that later tombstones delete. The map cannot
            // tell which tombstones these are, because it lacks the keys of the part that earlier compactions have
            // cleaned. So all later tombstones stay.
            keepsOldRecords |= remains.unpackedBytes() > limits.unpackedBytesMax();
            count.kept(batch.recordCount());
            return new Verdict.Kept();
        }
        count.kept(keptCount);
        return rebuilt(
                batch,
                remains.places()::get,
                needsHorizon ? OptionalLong.of(limits.horizonMs()) : batch.deleteHorizonMs());
    }

    /**
     * The records of a batch that stay.
     *
     * @param places their positions in the batch, from 0
     * @param tombstones whether there are tombstones among them
     * @param unpackedBytes the size of all records of the batch when unpacked; 0 if it is not compressed
     */
    private record Remains(BitSet places, boolean tombstones, int unpackedBytes) {}

    /** Reads the records one by one, because those of a compressed batch may together be much larger than the batch. */
    private Remains remainsOf(RecordBatch batch) {
        BitSet places = new BitSet();
        boolean tombstones = false;
        try (LoggedRecords records = LoggedRecords.of(batch, limits.unpackedBytesMax())) {
            for (int place = 0; records.advance(); place++) {
                if (stays(batch, records)) {
                    places.set(place);
                    tombstones |= !records.hasValue();
                }
            }
            return new Remains(places, tombstones, records.unpackedBytes());
        }
    }

    private boolean stays(RecordBatch batch, LoggedRecords record) {
        if (record.offset() >= limits.mappedOffset() || isBinned.test(record.offset())) {
            return true;
        }
        if (!record.hasKey()) {
            // Records without a key are from before the topic was compacted. Kafka removes them, too.
            return false;
        }
        if (record.key() == null) {
            // The key was too large for the map.
            return true;
        }
        if (record.offset() < keys.get(record.key())) {
            return false;
        }
        if (record.hasValue() || keepsOldRecords || !isExpired(batch)) {
            return true;
        }
        removedOffset = record.offset() + 1;
        return false;
    }

    /** True if the tombstones or the marker of a batch have been kept for long enough. */
    private boolean isExpired(RecordBatch batch) {
        OptionalLong horizonMs = batch.deleteHorizonMs();
        return horizonMs.isPresent()
                && limits.hold().releases(batch.nextOffset(), horizonMs.getAsLong(), limits.nowMs());
    }

    /**
     * Removes all records of a batch. The empty batch stays if it is the last one of its producer, or if it ends at the
     * high watermark.
     */
    private Verdict withoutRecords(RecordBatch batch) {
        boolean needed = lastRecords.include(batch) || batch.nextOffset() == limits.highWatermark();
        if (!needed) {
            return new Verdict.Dropped();
        }
        BatchBuilder builder =
                BatchBuilder.inPlaceOf(batch, RecordBatch.HEADER_SIZE).maxTimestamp(batch.maxTimestamp());
        return new Verdict.Replaced(builder.lastOffset(batch.lastOffset()).build());
    }

    private BatchBuilder builderFor(RecordBatch batch) {
        if (batch.sizeInBytes() > SHARED_ROOM_BYTES_MAX) {
            return BatchBuilder.inPlaceOf(batch, batch.sizeInBytes());
        }
        if (batch.sizeInBytes() > room.capacity()) {
            room = ByteBuffer.allocate(batch.sizeInBytes());
        }
        return BatchBuilder.inPlaceOf(batch, room);
    }

    /** @param stays tells for each position in the batch whether the record stays; at least one must */
    private Verdict rebuilt(RecordBatch batch, IntPredicate stays, OptionalLong horizonMs) {
        BatchBuilder builder = builderFor(batch);
        horizonMs.ifPresent(builder::deleteHorizonMs);
        try (RecordReader records = RecordReader.open(batch, limits.unpackedBytesMax())) {
            for (int place = 0; records.hasNext(); place++) {
                BatchRecord record = records.next();
                if (stays.test(place)) {
                    builder.append(record);
                }
            }
        }
        return new Verdict.Replaced(builder.lastOffset(batch.lastOffset()).build());
    }
}
