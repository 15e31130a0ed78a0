package io.ottla.broker.status.hot;

import io.ottla.broker.data.traffic.Volume;
import java.util.Comparator;
import java.util.Map;
import java.util.stream.Stream;

/** A part of some traffic, by records and by bytes. Both lie between 0 and 1. */
public record Share(double records, double bytes) {
    private static final int NAMED_MAX = 5;
    private static final double NAMED_FROM = 0.02;

    static Share of(Volume part, Volume whole) {
        return new Share(ratio(part.records(), whole.records()), ratio(part.bytes(), whole.bytes()));
    }

    private static double ratio(long part, long whole) {
        return whole == 0 ? 0 : Math.min(1, (double) part / whole);
    }

    /** The few sources that are large enough to be named, the largest first. */
    static <S> Stream<Map.Entry<S, Share>> largest(Map<S, Volume> sources, Volume whole) {
        return sources.entrySet().stream()
                .map(source -> Map.entry(source.getKey(), of(source.getValue(), whole)))
                .filter(source -> source.getValue().larger() >= NAMED_FROM)
                .sorted(Comparator.comparingDouble(source -> -source.getValue().larger()))
                .limit(NAMED_MAX);
    }

    /** The larger of the two numbers. Many records make a partition hot, and so do large ones. */
    public double larger() {
        return Math.max(records, bytes);
    }

    /** Turns a share of a part into a share of the whole, of which the part has {@code other}. */
    public Share times(Share other) {
        return new Share(records * other.records, bytes * other.bytes);
    }
}
