package io.ottla.storage.log;

/**
 * The topic settings for flushes. A flush is due when either limit is reached.
 *
 * @param messages {@code flush.messages}: the number of records that may be unflushed
 * @param ms {@code flush.ms}: how long a record may be unflushed
 */
public record FlushConfig(long messages, long ms) {
    /** True if acknowledgements may have to wait for a flush. */
    public boolean isAwaited() {
        return messages < Long.MAX_VALUE;
    }
}
