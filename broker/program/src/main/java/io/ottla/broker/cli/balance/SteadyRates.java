package io.ottla.broker.cli.balance;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Turns the readings of one broker's counters into the usual rates of its partitions. A period between two readings counts
 * only if the broker's total is close to its median. So a burst or a pause in under half of the periods has no effect.
 *
 * <p>The totals are judged, and not the single partitions: of many small partitions, each is idle in most periods.
 */
final class SteadyRates {
    private static final double RATIO_TO_MEDIAN_MAX = 1.5;

    private final List<Period> periods = new ArrayList<>();
    private Map<TopicPartition, Long> counters;
    private long readAtMs;

    private record Period(Map<TopicPartition, Long> bytes, long ms, double bytesPerMs) {}

    SteadyRates(Map<TopicPartition, Long> counters, long nowMs) {
        this.counters = counters;
        this.readAtMs = nowMs;
    }

    void add(Map<TopicPartition, Long> newCounters, long nowMs) {
        Map<TopicPartition, Long> bytes = new HashMap<>();
        newCounters.forEach((name, count) -> {
            long before = counters.getOrDefault(name, 0L);
            if (count != before) {
                // A counter begins at 0 again when the broker restarts, or the topic is created anew.
                bytes.put(name, count < before ? count : count - before);
            }
        });
        long ms = Math.max(1, nowMs - readAtMs);
        long total = bytes.values().stream().mapToLong(Long::longValue).sum();
        periods.add(new Period(bytes, ms, (double) total / ms));
        counters = newCounters;
        readAtMs = nowMs;
    }

    /** Needs at least one period. */
    Map<TopicPartition, Long> bytesPerSecond() {
        double median =
                periods.stream().mapToDouble(Period::bytesPerMs).sorted().toArray()[(periods.size() - 1) / 2];
        List<Period> usual = periods.stream()
                .filter(period -> period.bytesPerMs() <= median * RATIO_TO_MEDIAN_MAX
                        && period.bytesPerMs() >= median / RATIO_TO_MEDIAN_MAX)
                .toList();
        long ms = usual.stream().mapToLong(Period::ms).sum();
        Map<TopicPartition, Long> rates = new HashMap<>();
        usual.forEach(period -> period.bytes().forEach((name, bytes) -> rates.merge(name, bytes, Long::sum)));
        rates.replaceAll((name, bytes) -> Math.round(1000.0 * bytes / ms));
        return rates;
    }
}
