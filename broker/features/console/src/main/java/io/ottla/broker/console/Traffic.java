package io.ottla.broker.console;

import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.metrics.RequestErrors;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/**
 * Turns this broker's counters into rates: one point for each second of the last minute. Owned by the thread of
 * {@link Watch}.
 */
final class Traffic {
    private static final int POINTS_MAX = 60;
    private static final double MS_PER_S = 1_000;

    /** Finding the counters of errors means reading all metrics, so it happens less often. */
    private static final long ERRORS_INTERVAL_MS = 5_000;

    private final Metrics metrics;
    private final LongAdder ownAnswerBytes;
    private final Counter produced;
    private final Counter sent;
    private final Deque<Point> points = new ArrayDeque<>();

    private long errorsAtMs = -ERRORS_INTERVAL_MS;
    private List<Errors> errors = List.of();
    private Map<MetricName, Long> errorsBefore = Map.of();

    private long readAtMs;
    private long producedBefore;
    private long sentBefore;

    /**
     * The traffic of a second.
     *
     * @param inBytesPerS what producers send
     * @param outBytesPerS all answers but those to the console
     */
    record Point(long atMs, double inBytesPerS, double outBytesPerS) {}

    /**
     * The number of answers of one API that had the same error.
     *
     * @param recent the number in the last five seconds
     */
    record Errors(String api, String error, long total, long recent) {}

    /** @param ownAnswerBytes the bytes that this broker has sent to the console */
    Traffic(Metrics metrics, LongAdder ownAnswerBytes) {
        this.metrics = metrics;
        this.ownAnswerBytes = ownAnswerBytes;
        this.produced = metrics.counter(MetricName.of("request_bytes_total", "api", "Produce"));
        this.sent = metrics.counter(MetricName.of("network_sent_bytes_total"));
    }

    /** Reads the counters. */
    void read(long nowMs) {
        long producedNow = produced.sum();
        long sentNow = sent.sum() - ownAnswerBytes.sum();
        if (readAtMs > 0 && nowMs > readAtMs) {
            double seconds = (nowMs - readAtMs) / MS_PER_S;
            points.addLast(new Point(
                    nowMs,
                    (producedNow - producedBefore) / seconds,
                    // The difference is negative if the console has counted an answer, but the broker has not yet.
                    Math.max(0, sentNow - sentBefore) / seconds));
        }
        if (points.size() > POINTS_MAX) {
            points.removeFirst();
        }
        readAtMs = nowMs;
        producedBefore = producedNow;
        sentBefore = sentNow;
        if (nowMs - errorsAtMs >= ERRORS_INTERVAL_MS) {
            readErrors(errorsAtMs < 0);
            errorsAtMs = nowMs;
        }
    }

    /** @param isFirst true if there is no earlier reading to compare with */
    private void readErrors(boolean isFirst) {
        Map<MetricName, Long> now = RequestErrors.ofOtherClients(metrics);
        Map<MetricName, Long> before = errorsBefore;
        errors = now.entrySet().stream()
                .map(entry -> new Errors(
                        entry.getKey().labels().getOrDefault("api", ""),
                        entry.getKey().labels().getOrDefault("error", ""),
                        entry.getValue(),
                        isFirst ? 0 : Math.max(0, entry.getValue() - before.getOrDefault(entry.getKey(), 0L))))
                .toList();
        errorsBefore = now;
    }

    /** The points so far, the oldest first. */
    List<Point> points() {
        return List.copyOf(points);
    }

    List<Errors> errors() {
        return errors;
    }
}
