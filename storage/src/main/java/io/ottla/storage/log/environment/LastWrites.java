package io.ottla.storage.log.environment;

import io.ottla.storage.segment.LogSegment;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;

/**
 * Keeps the last small write of each log in memory for a moment. The followers and consumers that read along share this
 * copy, and each saves a system call. A reader that comes later gets what the file has, and so meets any damage there.
 * Shared by the logs of one thread, and used by that thread only.
 *
 * <p>A copy cannot be outdated. The log replaces it at each write, so the bytes that a truncation has removed are never
 * found. A roll, a compaction or a move leads to other segments.
 */
public final class LastWrites {
    /** A larger copy costs more than the system calls that it saves. */
    public static final int WRITE_BYTES_MAX = 4 * 1024;

    static final int KEPT_BYTES_MAX = 256 * 1024;
    static final int KEPT_MS = 100;

    private final LongSupplier nowMs;
    private final Queue<Write> oldestFirst = new ArrayDeque<>();
    private int keptBytes;

    /** Bytes of a segment's file, from {@code position} on. They never change, so any thread may read them. */
    public record Copy(int position, byte[] bytes) {
        public void copyTo(ByteBuffer target, long fromPosition, int count) {
            target.put(bytes, (int) (fromPosition - position), count);
        }
    }

    /** A log's hold on its copy. */
    public static final class Write {
        private final long writtenMs;
        // Both are null once the copy is dropped.
        private LogSegment segment;
        private Copy copy;

        private Write(LogSegment segment, Copy copy, long writtenMs) {
            this.segment = segment;
            this.copy = copy;
            this.writtenMs = writtenMs;
        }
    }

    LastWrites(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /** Keeps a copy, and drops the oldest ones to stay within the limits. */
    public Write keep(LogSegment segment, Copy copy) {
        Write write = new Write(segment, copy, nowMs.getAsLong());
        oldestFirst.add(write);
        keptBytes += copy.bytes().length;
        while (keptBytes > KEPT_BYTES_MAX || isOver(oldestFirst.element(), write.writtenMs)) {
            Write oldest = oldestFirst.remove();
            keptBytes -= oldest.copy.bytes().length;
            oldest.segment = null;
            oldest.copy = null;
        }
        return write;
    }

    /**
     * The copy of {@code write} if it has the whole range of the segment, or else null.
     *
     * @param write null if the log has none
     */
    public Copy covering(Write write, LogSegment segment, int position, int count) {
        boolean covers = write != null
                && write.segment == segment
                && position >= write.copy.position()
                && position - write.copy.position() + count <= write.copy.bytes().length
                && !isOver(write, nowMs.getAsLong());
        return covers ? write.copy : null;
    }

    /** The clock may have been set back. */
    private static boolean isOver(Write write, long nowMs) {
        return nowMs < write.writtenMs || nowMs - write.writtenMs > KEPT_MS;
    }
}
