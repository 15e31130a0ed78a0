package io.ottla.broker.data.traffic;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * Sums traffic by its source, and forgets small sources when there are too many. This is the summary of Misra and Gries,
 * for records and bytes at once. A source's sum is never too high, and too low by at most {@code 4 / capacity} of the
 * total. For use by one thread.
 */
public final class Tally<S> {
    private final int capacity;
    private final Map<S, Count> counts = new LinkedHashMap<>();
    private Volume total = Volume.NONE;

    /** @param credit the sum, less what evictions have taken. A source without credit is forgotten */
    private record Count(Volume sum, Volume credit) {
        Count plus(Count other) {
            return new Count(sum.plus(other.sum), credit.plus(other.credit));
        }
    }

    /** @param capacity the most sources to remember */
    public Tally(int capacity) {
        this.capacity = capacity;
    }

    public void add(S source, Volume volume) {
        total = total.plus(volume);
        counts.merge(source, new Count(volume, volume), Count::plus);
        if (counts.size() > capacity) {
            evict();
        }
    }

    /** Keeps at most a quarter of the sources for their records, and a quarter for their bytes. */
    private void evict() {
        Volume charge = new Volume(upperQuartile(Volume::records), upperQuartile(Volume::bytes));
        counts.replaceAll(
                (source, count) -> new Count(count.sum(), count.credit().minus(charge)));
        counts.values().removeIf(count -> count.credit().equals(Volume.NONE));
    }

    private long upperQuartile(ToLongFunction<Volume> measure) {
        long[] credits = counts.values().stream()
                .map(Count::credit)
                .mapToLong(measure)
                .sorted()
                .toArray();
        return credits[capacity - capacity / 4];
    }

    /** All traffic, also that of forgotten sources. */
    public Volume total() {
        return total;
    }

    public Map<S, Volume> sums() {
        Map<S, Volume> sums = new LinkedHashMap<>();
        counts.forEach((source, count) -> sums.put(source, count.sum()));
        return sums;
    }
}
