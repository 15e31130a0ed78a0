package io.ottla.storage.log.repair;

import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.epoch.LeaderEpochCache;
import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.BatchPlace;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.storage.segment.Damage;
import io.ottla.storage.segment.LegacyMessage;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentCheck;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/** Reads the sound batches of the segment that a repair replaces, from first to last. Owned by a {@link SegmentRepair}. */
final class DamagedSegment {
    private static final int PIECE_BYTES = 1 << 20;
    private static final int CRC_AT = 17;
    private static final int UNKNOWN = -1;

    private static final int MARKER_BYTES_MIN = 78;

    /** After a compaction, a marker's timestamp takes up to 9 more bytes. */
    private static final int MARKER_BYTES_MAX = 87;

    private final RepairPlan plan;
    private final LogSegment segment;
    private final LeaderEpochCache epochs;

    /** The position after the last batch that was read or confirmed; {@link #UNKNOWN} after one that was not. */
    private int position;

    /** True if the last damage that {@link #read} has returned is a read error. */
    private boolean isReadError;

    /**
     * @param batches sound ones; may be empty
     * @param damagedToOffset the end of the damage that follows them, if any does
     * @param isLast true if neither batches nor damage follow
     */
    record Piece(ByteBuffer batches, OptionalLong damagedToOffset, boolean isLast) {
        static Piece ofDamage(long toOffset) {
            return new Piece(ByteBuffer.allocate(0), OptionalLong.of(toOffset), false);
        }
    }

    DamagedSegment(RepairPlan plan, LeaderEpochCache epochs) {
        this.plan = plan;
        this.epochs = epochs;
        this.position = plan.fetchedEndOffset() > 0 ? UNKNOWN : 0;
        this.segment = new LogSegment(plan.newPool(), plan.folder(), plan.segment(), 0, 0);
    }

    /** Reads and checks some batches from {@code offset} on. It also finds damage that the log does not know of. */
    Piece read(long offset) throws ShortageException {
        if (offset < plan.fetchedEndOffset()) {
            return Piece.ofDamage(plan.fetchedEndOffset());
        }
        Optional<OffsetRange> known = plan.damage().stream()
                .filter(range -> range.toOffset() > offset)
                .findFirst();
        isReadError = known.filter(range -> plan.lastingDamage().stream().noneMatch(range::overlaps))
                .isPresent();
        return known.isPresent() && known.get().contains(offset)
                ? Piece.ofDamage(known.get().toOffset())
                : tryToCheck(offset, known);
    }

    /** True if the last damage that {@link #read} has returned may pass. */
    boolean isReadError() {
        return isReadError;
    }

    /**
     * The first batches of a hole, if they are intact after all: only an index was damaged, or a read error has passed.
     * Damage up to the segment's end may be an outdated version of the file, whose batches prove nothing.
     */
    ByteBuffer intactStartOf(OffsetRange hole) throws ShortageException {
        OffsetRange rest = new OffsetRange(hole.toOffset(), Damage.SEGMENT_END);
        if (hole.toOffset() >= plan.range().toOffset()) {
            return ByteBuffer.allocate(0);
        }
        ByteBuffer batches = tryToCheck(hole.fromOffset(), Optional.of(rest)).batches();
        int epochAfter = epochs.epochForOffset(hole.toOffset()).orElse(Integer.MAX_VALUE);
        // The CRC leaves out the leader epoch, and the log may know no epoch for the hole itself.
        for (BatchCursor cursor = new BatchCursor(batches); cursor.advance(); ) {
            if (LegacyMessage.headerOf(cursor.batch()).partitionLeaderEpoch() > epochAfter) {
                return ByteBuffer.allocate(0);
            }
        }
        return batches;
    }

    private Piece tryToCheck(long offset, Optional<OffsetRange> known) throws ShortageException {
        try {
            return check(offset, known);
        } catch (CorruptLogException damaged) {
            isReadError = damaged.damage().isReadError();
            return Piece.ofDamage(damaged.damage().toOffset());
        } catch (ShortageException passing) {
            throw passing;
        } catch (IOException unopened) {
            isReadError = !(unopened instanceof NoSuchFileException);
            return Piece.ofDamage(Damage.SEGMENT_END);
        }
    }

    private Piece check(long offset, Optional<OffsetRange> known) throws IOException {
        long endOffset = plan.range().toOffset();
        long stopOffset = known.map(OffsetRange::fromOffset).orElse(endOffset);
        OptionalLong knownEnd = known.stream().mapToLong(OffsetRange::toOffset).findFirst();
        Optional<BatchPlace> first = segment.find(offset);
        if (first.isEmpty()) {
            return new Piece(ByteBuffer.allocate(0), knownEnd, known.isEmpty());
        }
        if (first.get().baseOffset() < offset) {
            return Piece.ofDamage(first.get().lastOffset() + 1);
        }

        int start = first.get().position();
        SegmentCheck.Result result = new SegmentCheck(segment, new SegmentCheck.Expected(endOffset, stopOffset, epochs))
                .run(offset, first.get(), 0, (long) start + PIECE_BYTES);
        ByteBuffer batches = ByteBuffer.allocate(result.endPosition() - start);
        segment.readBatches(offset, start, batches);
        batches.flip();
        position = batches.hasRemaining() ? result.endPosition() : position;
        if (result.damage().isPresent()) {
            isReadError = result.damage().get().isReadError();
            return new Piece(batches, OptionalLong.of(result.damage().get().toOffset()), false);
        }
        return result.nextOffset() < stopOffset
                ? new Piece(batches, OptionalLong.empty(), false)
                : new Piece(batches, knownEnd, known.isEmpty());
    }

    /** True if the next damaged bytes were this batch: they still have its CRC, or all that the CRC covers. */
    boolean confirms(RecordBatch batch) {
        int body = CRC_AT + Integer.BYTES;
        int bodyBytes = batch.sizeInBytes() - body;
        return next(batch.sizeInBytes())
                .filter(old -> old.getInt(CRC_AT) == batch.crc()
                        || old.slice(body, bodyBytes)
                                .equals(batch.bytes().slice().slice(body, bodyBytes))
                        || hasSameRecords(RecordBatch.at(old, 0), batch))
                .isPresent();
    }

    /** Each replica stamps its own delete horizon on a batch, which changes the CRC and the timestamps' deltas. */
    private static boolean hasSameRecords(RecordBatch old, RecordBatch batch) {
        return batch.deleteHorizonMs().isPresent()
                && old.baseOffset() == batch.baseOffset()
                && old.lastOffsetDelta() == batch.lastOffsetDelta()
                && old.recordCount() == batch.recordCount()
                && old.length() == batch.length();
    }

    /**
     * The transaction marker at the start of a hole, if its CRC confirms it with one byte corrected. Unlike
     * {@link LostMarkers}, this needs no other file.
     */
    Optional<RecordBatch> correctedMarker(OffsetRange hole) {
        long offset = claimedOffset().filter(hole::contains).orElse(hole.fromOffset());
        int epoch = epochs.epochForOffset(offset).orElse(RecordBatch.NO_LEADER_EPOCH);
        return IntStream.rangeClosed(MARKER_BYTES_MIN, MARKER_BYTES_MAX)
                .boxed()
                .flatMap(size -> next(size).stream())
                .map(bytes -> bytes.putLong(offset)
                        .putInt(bytes.limit() - RecordBatch.LENGTH_PREFIX_SIZE)
                        .putInt(epoch)
                        .put(RecordBatch.MAGIC)
                        .rewind())
                .flatMap(bytes -> correct(bytes).stream())
                .findFirst();
    }

    private static Optional<RecordBatch> correct(ByteBuffer bytes) {
        RecordBatch batch = RecordBatch.at(bytes, 0);
        for (int at = CRC_AT; at < bytes.limit(); at++) {
            // The last step brings the byte back to its value.
            for (int step = 0; step < 1 << Byte.SIZE; step++) {
                bytes.put(at, (byte) (bytes.get(at) + 1));
                if (batch.isControl() && batch.isCrcValid()) {
                    return Optional.of(batch);
                }
            }
        }
        return Optional.empty();
    }

    /** The listed aborts of transactions that began below {@code offset}, and ended from it on. Empty if the index is unreadable. */
    Optional<List<AbortedTransaction>> abortedAcross(long offset) throws ShortageException {
        List<AbortedTransaction> found = new ArrayList<>();
        try {
            segment.collectAborted(offset, offset, found);
            return Optional.of(found);
        } catch (ShortageException passing) {
            throw passing;
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /** True if a batch begins in this range, or if damage hides the answer. */
    boolean mayHaveBatchIn(OffsetRange range) throws ShortageException {
        try {
            return segment.find(range.fromOffset())
                    .filter(first -> first.baseOffset() < range.toOffset())
                    .isPresent();
        } catch (ShortageException passing) {
            throw passing;
        } catch (IOException | CorruptLogException unreadable) {
            return true;
        }
    }

    /** True if the file had no further batch below {@code offset}. */
    boolean confirmsGapUpTo(long offset) {
        return claimedOffset().filter(claimed -> claimed == offset).isPresent();
    }

    /** The base offset in the next header, which may be damaged. */
    Optional<Long> claimedOffset() {
        return next(Long.BYTES).map(old -> old.getLong(0));
    }

    /** Notes that another replica's batch has replaced damaged bytes. */
    void pass(RecordBatch batch, boolean isConfirmed) {
        position = isConfirmed ? position + batch.sizeInBytes() : UNKNOWN;
    }

    private Optional<ByteBuffer> next(int count) {
        if (position == UNKNOWN || count > segment.sizeBytes() - position) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.allocate(count);
        try {
            return segment.readAround(position, bytes) < count ? Optional.empty() : Optional.of(bytes.flip());
        } catch (IOException unopened) {
            return Optional.empty();
        }
    }

    void close() {
        segment.close();
    }
}
