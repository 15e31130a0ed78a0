package io.ottla.broker.cli.balance;

import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Turns readings of the brokers' counters into the usual rates of the partitions. A burst or a pause in under half of the
 * periods between the readings has no effect.
 *
 * <p>A period's <em>pace</em> is the typical broker's traffic in it, as a multiple of that broker's median. A period with
 * an unusual pace is left out for all brokers, so a producer that stumbles changes no broker's share. One broker leaves
 * out a further period only if its own traffic strays from the pace.
 *
 * <p>The brokers' totals are judged, and not the single partitions: of many small partitions, each is idle in most periods.
 */
final class SteadyRates {
    private static final double USUAL_RATIO_MAX = 1.5;

    private final Map<Integer, Reading> latest = new HashMap<>();
    private final Map<Integer, List<Period>> periods = new TreeMap<>();

    /** A partition stays in this broker's periods. An election would otherwise look like a pause and a burst. */
    private final Map<TopicPartition, Integer> firstLeaders = new HashMap<>();

    /** @param index that of the period which this reading begins */
    private record Reading(Map<TopicPartition, Long> counters, long atMs, int index) {}

    private static final class Period {
        private final Map<TopicPartition, Long> bytes = new HashMap<>();
        private long totalBytes;
        private long ms;

        void add(TopicPartition name, long more) {
            bytes.merge(name, more, Long::sum);
            totalBytes += more;
        }

        double bytesPerMs() {
            return (double) totalBytes / ms;
        }
    }

    /** The periods of one broker, and the median of their bytes per millisecond. */
    private record Series(List<Period> periods, double median) {
        List<Period> usualAt(double[] paces) {
            List<Period> usual = IntStream.range(0, paces.length)
                    .filter(index -> isClose(paces[index], 1)
                            && isClose(periods.get(index).bytesPerMs(), median * paces[index]))
                    .mapToObj(periods::get)
                    .toList();
            return usual.isEmpty()
                    ? periods.stream()
                            .filter(each -> isClose(each.bytesPerMs(), median))
                            .toList()
                    : usual;
        }
    }

    void add(int brokerId, Map<TopicPartition, Long> counters, long nowMs) {
        Reading former = latest.get(brokerId);
        latest.put(brokerId, new Reading(counters, nowMs, former == null ? 0 : former.index() + 1));
        if (former == null) {
            return;
        }
        periodOf(brokerId, former.index()).ms = Math.max(1, nowMs - former.atMs());
        counters.forEach((name, count) -> {
            long before = former.counters().getOrDefault(name, 0L);
            if (count != before) {
                int firstLeader = firstLeaders.computeIfAbsent(name, unused -> brokerId);
                // A counter begins at 0 again when the broker restarts, or the topic is created anew.
                periodOf(firstLeader, former.index()).add(name, count < before ? count : count - before);
            }
        });
    }

    private Period periodOf(int brokerId, int index) {
        List<Period> own = periods.computeIfAbsent(brokerId, unused -> new ArrayList<>());
        if (index == own.size()) {
            own.add(new Period());
        }
        return own.get(index);
    }

    /** All brokers must have been read equally often. */
    Map<TopicPartition, Long> bytesPerSecond() {
        List<Series> busy = periods.values().stream()
                .map(own -> new Series(own, median(own.stream().mapToDouble(Period::bytesPerMs))))
                .filter(series -> series.median() > 0)
                .toList();
        double[] paces = IntStream.range(
                        0, busy.isEmpty() ? 0 : busy.getFirst().periods().size())
                .mapToDouble(index -> median(busy.stream()
                        .mapToDouble(series -> series.periods().get(index).bytesPerMs() / series.median())))
                .toArray();
        Map<TopicPartition, Long> rates = new HashMap<>();
        for (Series series : busy) {
            List<Period> usual = series.usualAt(paces);
            long ms = usual.stream().mapToLong(period -> period.ms).sum();
            Map<TopicPartition, Long> sums = new HashMap<>();
            usual.forEach(period -> period.bytes.forEach((name, bytes) -> sums.merge(name, bytes, Long::sum)));
            sums.forEach((name, bytes) -> rates.merge(name, Math.round(1000.0 * bytes / ms), Long::sum));
        }
        return rates;
    }

    /** Of two middle values, the lower one. */
    private static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        return sorted[(sorted.length - 1) / 2];
    }

    private static boolean isClose(double value, double usual) {
        return value <= usual * USUAL_RATIO_MAX && value >= usual / USUAL_RATIO_MAX;
    }
}
