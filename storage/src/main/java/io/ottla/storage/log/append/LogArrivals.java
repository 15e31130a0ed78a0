package io.ottla.storage.log.append;

import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.retention.Arrivals;
import java.io.IOException;

/**
 * Keeps the {@link Arrivals} of a log. A leader notes them, and its followers copy them. Each step is stored before its
 * records, and the flush of the records forces it. Made for one call, on the log's thread.
 */
public final class LogArrivals {
    /** A record may expire early by this fraction of its time, so that a stream of old records needs few steps. */
    private static final int TOLERATED_FRACTION = 100;

    private static final long TOLERANCE_MS_MIN = 500;
    private static final long TOLERANCE_MS_MAX = 300_000;

    private final LogState log;
    private final LogGuard guard;

    public LogArrivals(LogState log, LogGuard guard) {
        this.log = log;
        this.guard = guard;
    }

    public Arrivals get() {
        return log.marks().arrivals();
    }

    /** Notes that the records from {@code offset} on come from a log that has {@code theirs} for them. */
    public void copy(Arrivals theirs, long offset) {
        Arrivals next = get().continuedBy(theirs, offset);
        if (!next.equals(get())) {
            guard.change("noting the arrivals of", () -> log.markFiles.store(next));
        }
    }

    /** Notes a batch that is new in this cluster. */
    static void note(LogState log, long offset, long timestampMs, long nowMs) throws IOException {
        Arrivals before = log.marks().arrivals();
        if (log.environment.notesArrivals() && (nowMs - timestampMs > TOLERANCE_MS_MIN || !before.isEmpty())) {
            log.markFiles.store(before.afterAppend(offset, timestampMs, nowMs, toleranceMs(log)));
        }
    }

    /** Follows the shortest time that counts from a record's arrival. */
    private static long toleranceMs(LogState log) {
        LogConfig config = log.config();
        long shortestMs = log.producers.settings().producerIdExpirationMs();
        shortestMs = shorter(shortestMs, config.retention().retentionMs());
        shortestMs = shorter(shortestMs, config.tier().localRetention().retentionMs());
        shortestMs = shorter(shortestMs, config.compaction().minLagMs());
        return Math.clamp(shortestMs / TOLERATED_FRACTION, TOLERANCE_MS_MIN, TOLERANCE_MS_MAX);
    }

    private static long shorter(long spanMs, long settingMs) {
        return settingMs > 0 ? Math.min(spanMs, settingMs) : spanMs;
    }
}
