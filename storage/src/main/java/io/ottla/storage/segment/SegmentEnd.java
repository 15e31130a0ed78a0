package io.ottla.storage.segment;

import io.ottla.storage.disk.Sectors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/**
 * The end of a segment's good batches, as recovery has found it. Damaged bytes may follow.
 *
 * @param nextOffset the offset after the last good batch; the segment's base offset when there is none
 * @param position where the last good batch ends in the file
 * @param bytesAfter how many bytes of the file follow {@code position}
 * @param hasBatchAfter whether a good batch follows behind the damage
 * @param damage what is wrong at {@code position}; null if no bytes follow
 * @param abortedAfter the aborted transactions that end after the last good batch, as the segment's old index lists
 *     them. The damage may have destroyed their markers
 */
public record SegmentEnd(
        long nextOffset,
        int position,
        int bytesAfter,
        boolean hasBatchAfter,
        String damage,
        List<AbortedTransaction> abortedAfter) {

    /** True if a bad sector hides the bytes after the last good batch. That is no sign of a lost write. */
    public boolean isReadError() {
        return Damage.BAD_SECTOR.equals(damage);
    }

    /**
     * The end that {@code scan} has reached.
     *
     * @param position where the last good batch ends
     */
    static SegmentEnd of(
            LogFile file, BatchScan scan, int position, int fileBytes, List<AbortedTransaction> abortedAfter)
            throws IOException {
        long nextOffset = scan.nextOffset();
        boolean followed = position < fileBytes
                && new NextGoodBatch(file, fileBytes, nextOffset, nextOffset + Integer.MAX_VALUE).after(position) >= 0;
        return new SegmentEnd(nextOffset, position, fileBytes - position, followed, scan.damage(), abortedAfter);
    }

    /** See {@link Sectors#requireReadableEnd}. */
    public static void requireReadable(LogSegment segment) throws IOException {
        Sectors.requireReadableEnd(
                segment.file().opened().file(), segment.file().path());
    }

    /** The offset after the last batch of a {@code .cleaned} segment. Reads only its end. */
    public static long ofCleaned(FilePool pool, Path folder, SegmentFacts facts) throws IOException {
        LogSegment segment = new LogSegment(pool, folder, facts, SegmentFileName.Stage.CLEANED, 0, 0);
        try {
            return segment.readNextOffset();
        } finally {
            segment.close();
        }
    }

    /** True if the segment's last byte is unreadable. An append fails then, since the kernel must read the sector first. */
    public static boolean isInBadSector(LogSegment segment) throws IOException {
        int last = segment.sizeBytes() - 1;
        return last >= 0
                && segment.read(last, ByteBuffer.allocate(1)) == 0
                && segment.file().hasBadSectorAt(last);
    }

    /** The offset after the last good batch of a {@code .log} file that belongs to no open log. */
    public static long nextOffsetIn(FilePool pool, Path folder, SegmentFileName name) throws IOException {
        return scan(pool, folder, name, BatchScan.Bounds.ofFlushed(name.baseOffset()))
                .nextOffset();
    }

    /** Like {@link #nextOffsetIn}, but checks each batch whole. Empty if the file has any damage. */
    public static OptionalLong ifIntact(FilePool pool, Path folder, SegmentFileName name) throws IOException {
        BatchScan scan = scan(pool, folder, name, new BatchScan.Bounds(name.baseOffset(), 0, 0, Long.MAX_VALUE));
        return scan.damage() == null ? OptionalLong.of(scan.nextOffset()) : OptionalLong.empty();
    }

    private static BatchScan scan(FilePool pool, Path folder, SegmentFileName name, BatchScan.Bounds bounds)
            throws IOException {
        LogFile file = new LogFile(pool, folder, name);
        BatchScan scan = new BatchScan(pool.block());
        scan.start(file, pool.disk().stat(file.path()).sizeBytes(), bounds);
        boolean found = true;
        while (found) {
            found = scan.advance();
        }
        file.close();
        return scan;
    }
}
