package io.ottla.broker.data.share;

import io.ottla.broker.data.share.flight.OldestKey;
import io.ottla.broker.data.share.flight.RecordKey;
import java.util.Optional;

/** Reports a key that has kept a share partition's window full for a while. Owned by an {@link OrderedShare}. */
final class HoldUpWatch {
    private static final int LOOK_MS = 1_000;
    private static final int HOLD_UP_MS = 10_000;

    private final ShareTable table;
    private final LedShare share;
    private long lookAtMs = Long.MIN_VALUE;
    private Optional<RecordKey> oldestKey = Optional.empty();
    private long oldestSinceMs;

    HoldUpWatch(ShareTable table, LedShare share) {
        this.table = table;
        this.share = share;
    }

    /** The time of the next look. */
    long lookAtMs() {
        return lookAtMs;
    }

    /** @param oldest the oldest key of a full window; empty while the window has room */
    void look(Optional<OldestKey> oldest, long nowMs) {
        lookAtMs = nowMs + LOOK_MS;
        oldestSinceMs = oldest.map(OldestKey::key).equals(oldestKey) ? oldestSinceMs : nowMs;
        oldestKey = oldest.map(OldestKey::key);
        table.noteHoldUp(
                share.key(),
                oldest.filter(any -> nowMs - oldestSinceMs >= HOLD_UP_MS)
                        .map(key ->
                                new HoldUp(share.key().groupId(), share.target().name(), key)));
    }

    void close() {
        table.noteHoldUp(share.key(), Optional.empty());
    }
}
