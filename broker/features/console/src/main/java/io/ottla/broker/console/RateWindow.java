package io.ottla.broker.console;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/**
 * Turns repeated readings of numbers into rates of change. A rate is the average over a window of time. If readings
 * come less often, a rate is the average between the last two readings. For use by one thread.
 *
 * @param <K> identifies a number, such as a partition for its end offset
 */
final class RateWindow<K> {
    private static final long WINDOW_MS = 10_000;
    private static final double MS_PER_S = 1_000;

    private final long windowMs;
    private final Deque<Reading<K>> readings = new ArrayDeque<>();

    private record Reading<K>(long atMs, Map<K, Long> values) {}

    /** A window of ten seconds. */
    RateWindow() {
        this(WINDOW_MS);
    }

    RateWindow(long windowMs) {
        this.windowMs = windowMs;
    }

    /** Adds a reading, which must not be changed afterwards. */
    void add(long atMs, Map<K, Long> values) {
        readings.addLast(new Reading<>(atMs, values));
        while (readings.size() > 2 && readings.getFirst().atMs < atMs - windowMs) {
            readings.removeFirst();
        }
    }

    /** The average change per second. It is NaN until there are two readings, and 0 if one of them lacks the value. */
    double perSecond(K key) {
        return rateOf(readings.isEmpty() ? 0 : change(key));
    }

    private double rateOf(long change) {
        if (readings.size() < 2) {
            return Double.NaN;
        }
        long spanMs = readings.getLast().atMs - readings.getFirst().atMs;
        return spanMs <= 0 ? 0 : change * MS_PER_S / spanMs;
    }

    /** Like {@link #perSecond}, for readings that leave out each value of 0. */
    double sparsePerSecond(K key) {
        return rateOf(sparseChange(key));
    }

    /** Like {@link #change}, for readings that leave out each value of 0. */
    long sparseChange(K key) {
        return readings.getLast().values.getOrDefault(key, 0L)
                - readings.getFirst().values.getOrDefault(key, 0L);
    }

    /** The change from the first reading of the window to the last; 0 if one of them lacks the value. */
    long change(K key) {
        Long before = readings.getFirst().values.get(key);
        Long now = readings.getLast().values.get(key);
        return before == null || now == null ? 0 : now - before;
    }
}
