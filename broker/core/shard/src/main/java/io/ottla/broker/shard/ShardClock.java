package io.ottla.broker.shard;

/** Corrects the readings of the machine's clock, which may be wrong. Any thread may use it. */
public interface ShardClock {
    /** Takes each reading as it is. */
    ShardClock UNCHECKED = new ShardClock() {
        @Override
        public long nowMs(long ownMs) {
            return ownMs;
        }

        @Override
        public long expiryMs(long ownMs) {
            return ownMs;
        }
    };

    /** Returns the time for timestamps and deadlines, when the machine's clock shows {@code ownMs}. */
    long nowMs(long ownMs);

    /** Returns the time by which old data may be deleted. It is never after {@link #nowMs}, and may be long before it. */
    long expiryMs(long ownMs);
}
