package io.ottla.storage.segment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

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

    /** The offset after the last good batch of a {@code .log} file that belongs to no open log. */
    public static long nextOffsetIn(FilePool pool, Path folder, SegmentFileName name) throws IOException {
        LogFile file = new LogFile(pool, folder, name);
        BatchScan scan = new BatchScan(pool.block());
        scan.start(file, pool.disk().stat(file.path()).sizeBytes(), BatchScan.Bounds.ofFlushed(name.baseOffset()));
        boolean found = true;
        while (found) {
            found = scan.advance();
        }
        file.close();
        return scan.nextOffset();
    }
}
