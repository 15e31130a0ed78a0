package io.ottla.broker.tier.read;

import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.storage.segment.BatchOutline;
import io.ottla.storage.segment.LegacyMessage;
import io.ottla.storage.segment.PinnedFile;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Checked batches of a remote segment, in an open file. Positions are those of the segment. A thread of the store fills
 * it, and then a shard owns it.
 */
final class Piece {
    private static final int MARK_EVERY_BYTES = 16 * 1024;
    private static final int BLOCK_BYTES = 4 * 1024;

    private final RemoteSegment segment;
    private final PinnedFile file;
    private final int filePosition;
    /** A sparse index: each mark is the position of a batch, and the offset of its {@link Cut}. */
    private long[] markOffsets;

    private int[] markPositions;
    private final Set<Long> openProducers = new HashSet<>();
    private long baseOffset = Long.MAX_VALUE;
    private Cut end;
    private boolean hasTransactions;

    /** The offset of the first read, or -1. */
    private long firstReadOffset = -1;

    /** Null before the first read of committed records. */
    AbortedSearches.Search aborted;

    /** @param filePosition the position of the file's first byte */
    Piece(RemoteSegment segment, Cut start, PinnedFile file, int filePosition) {
        this.segment = segment;
        this.file = file;
        this.filePosition = filePosition;
        end = start;
    }

    /** Takes the batches that begin before a position, up to the first bad one. Throws if there is no good one. */
    void fill(CheckedBatches batches, int endPosition) throws IOException {
        List<Cut> marks = new ArrayList<>(List.of(end));
        try {
            while (end.position() < endPosition) {
                RecordBatch header = LegacyMessage.headerOf(batches.read());
                baseOffset = Math.min(baseOffset, header.baseOffset());
                noteTransaction(header);
                if (end.position() - marks.getLast().position() >= MARK_EVERY_BYTES) {
                    marks.add(end);
                }
                end = batches.next();
            }
        } catch (BadBatchException bad) {
            // Otherwise, the next piece begins with this batch.
            if (end.equals(marks.getFirst())) {
                throw bad;
            }
        }
        markOffsets = marks.stream().mapToLong(Cut::offset).toArray();
        markPositions = marks.stream().mapToInt(Cut::position).toArray();
        if (end.position() == segment.sizeBytes()) {
            end = new Cut(segment.nextOffset(), end.position(), true);
        }
    }

    private void noteTransaction(RecordBatch header) {
        if (header.isControl()) {
            openProducers.remove(header.producerId());
        } else if (header.isTransactional()) {
            hasTransactions = true;
            openProducers.add(header.producerId());
        }
    }

    /** False if a cut at the piece's position has a wrong offset. */
    boolean agreesWith(Cut start) {
        return start.isSure() || (start.offset() >= baseOffset && start.offset() < end.offset());
    }

    Cut end() {
        return end;
    }

    boolean hasTransactions() {
        return hasTransactions;
    }

    /** True if the piece has the markers of all its transactions. */
    boolean hasAllMarkers() {
        return openProducers.isEmpty();
    }

    /** Notes a read, and tells if it goes on from an earlier one. */
    boolean noteRead(long offset) {
        if (firstReadOffset < 0) {
            firstReadOffset = offset;
        }
        return offset != firstReadOffset;
    }

    /** The first batch that ends at {@code offset} or later. */
    Optional<BatchOutline> find(long offset) throws IOException {
        int found = Arrays.binarySearch(markOffsets, offset);
        int mark = Math.max(0, found >= 0 ? found : -found - 2);
        return walk(markPositions[mark], Math.min(offset, markOffsets[mark]), batch -> batch.lastOffset() < offset);
    }

    /** The position after the batches below an offset. */
    int positionOf(long offset) throws IOException {
        return offset >= end.offset()
                ? end.position()
                : find(offset).map(BatchOutline::position).orElse(end.position());
    }

    /** Shows {@code goesOn} the batches from a position on, and returns the one that it refuses. */
    Optional<BatchOutline> walk(int startPosition, long startOffset, Predicate<BatchOutline> goesOn)
            throws IOException {
        ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES).limit(0);
        int blockPosition = startPosition;
        long dueOffset = startOffset;
        for (int position = startPosition; position < end.position(); ) {
            if (block.limit() - (position - blockPosition) < RecordBatch.HEADER_SIZE) {
                blockPosition = position;
                block.clear().limit(Math.min(BLOCK_BYTES, end.position() - position));
                file.file().read(position - filePosition, block);
            }
            BatchOutline batch = outline(RecordBatch.at(block, position - blockPosition), position, dueOffset);
            if (block.hasRemaining()
                    || batch.sizeInBytes() <= RecordBatch.LENGTH_PREFIX_SIZE
                    || batch.sizeInBytes() > end.position() - position) {
                throw new IOException("the file with offset " + dueOffset + " has changed since it was checked");
            }
            if (!goesOn.test(batch)) {
                return Optional.of(batch);
            }
            position += batch.sizeInBytes();
            dueOffset = batch.lastOffset() + 1;
        }
        return Optional.empty();
    }

    /** A legacy message names only the last of its offsets. */
    private static BatchOutline outline(RecordBatch header, int position, long dueOffset) {
        return LegacyMessage.hasMagic(header)
                ? new BatchOutline(
                        position,
                        header.sizeInBytes(),
                        dueOffset,
                        header.baseOffset(),
                        RecordBatch.NO_PRODUCER_ID,
                        false)
                : BatchOutline.of(header, position, dueOffset);
    }

    /** The caller releases the slice, which outlives the piece. */
    LogSlice slice(int position, int sizeBytes) {
        return LogSlice.ofRemote(file, segment.baseOffset(), position - filePosition, sizeBytes);
    }

    /** All offsets of a slice are lower than the result. */
    long boundOf(LogSlice slice) {
        int found = Arrays.binarySearch(markPositions, (int) slice.position() + filePosition + slice.sizeInBytes());
        int mark = found >= 0 ? found : -found - 1;
        return mark < markOffsets.length ? markOffsets[mark] : end.offset();
    }

    void close() {
        file.release();
    }
}
