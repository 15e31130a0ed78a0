package io.ottla.storage.log.read;

/**
 * Notices a reader that gets the same records again and again. A log has few readers, so they form a linked list. Owned
 * by the log's thread.
 */
final class RepeatedReads {
    private static final int READS_MIN = 3;

    /** Several consumers of the same new records ask within less time. */
    private static final long SPAN_MS_MIN = 500;

    private final int readerId;
    private RepeatedReads next;
    private long offset;
    private long firstMs;
    private int reads;

    RepeatedReads(int readerId) {
        this.readerId = readerId;
    }

    /** Counts a read. After the result true, the count begins again. */
    boolean isStuck(int reader, long startOffset, long steadyMs) {
        if (reader != readerId) {
            next = next == null ? new RepeatedReads(reader) : next;
            return next.isStuck(reader, startOffset, steadyMs);
        }
        if (reads == 0 || startOffset != offset) {
            offset = startOffset;
            firstMs = steadyMs;
            reads = 0;
        }
        boolean isStuck = ++reads >= READS_MIN && steadyMs - firstMs >= SPAN_MS_MIN;
        reads = isStuck ? 0 : reads;
        return isStuck;
    }
}
