package io.ottla.broker.data.traffic;

import io.ottla.broker.metrics.traffic.HeavySources;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Sums records and bytes by their source, and forgets small sources when there are too many. A source's sum is never too
 * high, and too low by at most {@code 4 / capacity} of the total. For use by one thread.
 */
public final class Tally<S> {
    private static final int RECORDS = 0;
    private static final int BYTES = 1;
    private static final int MEASURES = 2;

    private final HeavySources<S> sources;
    private Volume total = Volume.NONE;

    /** @param capacity the most sources to remember */
    public Tally(int capacity) {
        this.sources = new HeavySources<>(capacity, MEASURES, (source, count) -> {});
    }

    public void add(S source, Volume volume) {
        total = total.plus(volume);
        HeavySources.Count count = sources.countOf(source);
        count.add(RECORDS, (double) volume.records());
        count.add(BYTES, (double) volume.bytes());
    }

    /** All traffic, also that of forgotten sources. */
    public Volume total() {
        return total;
    }

    public Map<S, Volume> sums() {
        Map<S, Volume> sums = new LinkedHashMap<>();
        sources.forEach(
                (source, count) -> sums.put(source, new Volume((long) count.sum(RECORDS), (long) count.sum(BYTES))));
        return sums;
    }
}
