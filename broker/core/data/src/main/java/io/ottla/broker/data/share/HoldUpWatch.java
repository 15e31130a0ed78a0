package io.ottla.broker.data.share;

import io.ottla.broker.data.share.flight.KeyBacklog;
import io.ottla.broker.data.share.flight.SharePartition;
import java.util.Optional;

/**
 * Reports a hot key when members have lacked records for a while, although the log has more. Each step of that key
 * interrupts the lack for a moment, so only a longer calm ends the report. Owned by an {@link OrderedShare}.
 */
final class HoldUpWatch {
    private static final int HOLD_UP_MS = 10_000;
    private static final int CALM_MS = 5_000;

    private final ShareTable table;
    private final LedShare share;
    private final SharePartition<?> records;
    private long firstLackMs;
    private long calmAtMs = Long.MIN_VALUE;
    private Optional<KeyBacklog> reported = Optional.empty();

    HoldUpWatch(ShareTable table, LedShare share, SharePartition<?> records) {
        this.table = table;
        this.share = share;
        this.records = records;
    }

    /** Notes that no record is free, and that a limit forbids reading on. */
    void noteLack(long nowMs) {
        firstLackMs = nowMs < calmAtMs ? firstLackMs : nowMs;
        calmAtMs = nowMs + CALM_MS;
    }

    /** Brings the report up to date. It keeps its key while that is hot. */
    void look(long nowMs) {
        boolean lasts = nowMs < calmAtMs && calmAtMs - CALM_MS - firstLackMs >= HOLD_UP_MS;
        reported = lasts
                ? reported.flatMap(last -> records.backlogIfHot(last.key())).or(records::oldestHotBacklog)
                : Optional.empty();
        table.noteHoldUp(
                share.key(),
                reported.map(backlog ->
                        new HoldUp(share.key().groupId(), share.target().name(), backlog)));
    }

    boolean isReporting() {
        return reported.isPresent();
    }

    void close() {
        table.noteHoldUp(share.key(), Optional.empty());
    }
}
