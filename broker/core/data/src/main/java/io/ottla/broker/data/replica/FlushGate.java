package io.ottla.broker.data.replica;

/**
 * Decides which records of a partition may be acknowledged when {@code flush.messages} asks for an fsync.
 *
 * <p>For example, with {@code flush.messages=100}, up to 99 records are acknowledged before they are flushed. The next
 * record waits for an fsync. Records that arrive during this fsync wait until it ends. If they are 100 or more, they
 * all wait for one more fsync (group commit).
 */
public final class FlushGate {
    private FlushGate() {}

    /**
     * The offset below which records may be acknowledged and read.
     *
     * @param passed the previous result; the new result is never lower
     * @param flushedOffset records below this offset are on disk
     */
    public static long passed(long passed, long logEndOffset, long flushedOffset, long flushMessages) {
        boolean held = logEndOffset - flushedOffset >= flushMessages;
        return Math.max(passed, held ? flushedOffset : logEndOffset);
    }
}
