package io.ottla.storage.log.append;

import io.ottla.storage.log.LogConfig;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.MarkFiles;
import io.ottla.storage.producer.ProducerSettings;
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

    private final MarkFiles markFiles;
    private final LogGuard guard;

    public LogArrivals(MarkFiles markFiles, LogGuard guard) {
        this.markFiles = markFiles;
        this.guard = guard;
    }

    public Arrivals get() {
        return markFiles.get().arrivals();
    }

    /** Notes that the records from {@code offset} on come from a log that has {@code theirs} for them. */
    public void copy(Arrivals theirs, long offset) {
        Arrivals next = get().continuedBy(theirs, offset);
        if (!next.equals(get())) {
            guard.change("noting the arrivals of", () -> markFiles.store(next));
        }
    }

    /** Notes a batch that is new in this cluster. */
    static void note(
            MarkFiles markFiles,
            LogConfig config,
            ProducerSettings producers,
            long offset,
            long timestampMs,
            long nowMs)
            throws IOException {
        Arrivals before = markFiles.get().arrivals();
        if (nowMs - timestampMs > TOLERANCE_MS_MIN || !before.isEmpty()) {
            markFiles.store(before.afterAppend(offset, timestampMs, nowMs, toleranceMs(config, producers)));
        }
    }

    /** Follows the shortest time that counts from a record's arrival. */
    private static long toleranceMs(LogConfig config, ProducerSettings producers) {
        long shortestMs = producers.producerIdExpirationMs();
        shortestMs = shorter(shortestMs, config.retention().retentionMs());
        shortestMs = shorter(shortestMs, config.tier().localRetention().retentionMs());
        shortestMs = shorter(shortestMs, config.compaction().minLagMs());
        return Math.clamp(shortestMs / TOLERATED_FRACTION, TOLERANCE_MS_MIN, TOLERANCE_MS_MAX);
    }

    private static long shorter(long spanMs, long settingMs) {
        return settingMs > 0 ? Math.min(spanMs, settingMs) : spanMs;
    }
}
