package io.ottla.broker.data.follow;

/** Limits the records that a shard appends from one answer in one turn. */
final class TurnBudget {
    private static final int HISTORY_BYTES = 256 << 10;

    /** Even the smallest batch changes the state of its producer. */
    private static final int BATCH_BYTES_MIN = 512;

    /** Each partition takes a write of its own. */
    private static final int WRITE_BYTES = 16 << 10;

    private long bytesLeft;

    /** Begins a turn. Fresh records have no limit, since producers wait for all of them. */
    void renew(boolean isHistory) {
        bytesLeft = isHistory ? HISTORY_BYTES : Long.MAX_VALUE;
    }

    boolean isSpent() {
        return bytesLeft <= 0;
    }

    void spendBatch(int bytes, boolean hasRolled) {
        bytesLeft -= hasRolled ? HISTORY_BYTES : Math.max(bytes, BATCH_BYTES_MIN);
    }

    void spendWrite() {
        bytesLeft -= WRITE_BYTES;
    }
}
