package io.ottla.broker.observe.console;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/**
 * Turns repeated readings of numbers into rates of change. A rate is the average over up to ten seconds. If readings
 * come less often, a rate is the average between the last two readings. For use by one thread.
 *
 * @param <K> identifies a number, such as a partition for its end offset
 */
final class RateWindow<K> {
    private static final long WINDOW_MS = 10_000;
    private static final double MS_PER_S = 1_000;

    private final Deque<Reading<K>> readings = new ArrayDeque<>();

    private record Reading<K>(long atMs, Map<K, Long> values) {}

    /** Adds a reading, which must not be changed afterwards. */
    void add(long atMs, Map<K, Long> values) {
        readings.addLast(new Reading<>(atMs, values));
        while (readings.size() > 2 && readings.getFirst().atMs < atMs - WINDOW_MS) {
            readings.removeFirst();
        }
    }

    /** The average change per second. It is NaN until there are two readings, and 0 if one of them lacks the value. */
    double perSecond(K key) {
        if (readings.size() < 2) {
            return Double.NaN;
        }
        Reading<K> first = readings.getFirst();
        Reading<K> last = readings.getLast();
        Long before = first.values.get(key);
        Long now = last.values.get(key);
        return before == null || now == null || last.atMs <= first.atMs
                ? 0
                : (now - before) * MS_PER_S / (last.atMs - first.atMs);
    }
}
