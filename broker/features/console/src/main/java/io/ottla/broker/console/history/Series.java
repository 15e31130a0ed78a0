package io.ottla.broker.console.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;

/**
 * The values of one quantity for each {@link Range}, in rings of a fixed size. A point of the day is the average of
 * its known ticks.
 */
final class Series {
    /** Stands for a value that could not be read. A sum with it is unknown too. */
    static final double UNKNOWN = Double.NaN;

    /** Stands for a value that does not exist, such as a lag before the group's first commit. A sum leaves it out. */
    static final double ABSENT = -1;

    /** The ring of the hour, and then that of the day. */
    private final float[] values = new float[Range.HOUR.points + Range.DAY.points];

    private long lastTick;
    private long lastKnownTick;

    Series(long firstTick) {
        Arrays.fill(values, (float) ABSENT);
        lastTick = firstTick - 1;
        lastKnownTick = firstTick;
    }

    /** Sets the value of a tick after the last one. The ticks between them become unknown. */
    void put(long tick, double value) {
        for (Range range : Range.values()) {
            long last = range.pointOf(tick);
            long first = Math.max(range.pointOf(lastTick) + 1, last - range.points + 1);
            for (long point = first; point <= last; point++) {
                values[indexOf(range, point)] = (float) UNKNOWN;
            }
        }
        values[indexOf(Range.HOUR, tick)] = (float) value;
        values[indexOf(Range.DAY, Range.DAY.pointOf(tick))] = (float) averageUpTo(tick);
        lastTick = tick;
        lastKnownTick = value >= 0 ? tick : lastKnownTick;
    }

    private double averageUpTo(long tick) {
        double sum = 0;
        int known = 0;
        for (long earlier = tick; Range.DAY.pointOf(earlier) == Range.DAY.pointOf(tick); earlier--) {
            float value = values[indexOf(Range.HOUR, earlier)];
            if (value >= 0) {
                sum += value;
                known++;
            }
        }
        return known > 0 ? sum / known : values[indexOf(Range.HOUR, tick)];
    }

    private static int indexOf(Range range, long point) {
        return (range == Range.HOUR ? 0 : Range.HOUR.points) + Math.floorMod(point, range.points);
    }

    /** True if no graph has a value of this series any more. */
    boolean isOutdated(long tick) {
        return tick - lastKnownTick > Range.DAY.ticks();
    }

    private double at(Range range, long point) {
        long age = range.pointOf(lastTick) - point;
        return age < 0 || age >= range.points ? UNKNOWN : values[indexOf(range, point)];
    }

    /** The value of one tick of the last hour, or {@link #UNKNOWN}. */
    double at(long tick) {
        double value = at(Range.HOUR, tick);
        return value < 0 ? UNKNOWN : value;
    }

    /** The sum of the known values in the hour up to a tick. */
    double sumOfHour(long endTick) {
        double sum = 0;
        for (long tick = endTick - Range.HOUR.points + 1; tick <= endTick; tick++) {
            double value = at(Range.HOUR, tick);
            sum += value > 0 ? value : 0;
        }
        return sum;
    }

    /** Adds up series for each point of a range, the oldest first. A point is unknown if all its values are absent. */
    static List<Double> sum(Collection<Series> parts, Range range, long lastTick) {
        List<Double> sums = new ArrayList<>();
        for (long point = range.pointOf(lastTick) - range.points + 1; sums.size() < range.points; point++) {
            double sum = ABSENT;
            for (Series part : parts) {
                double value = part.at(range, point);
                sum = value < 0 ? sum : Math.max(sum, 0) + value;
            }
            sums.add(sum < 0 ? UNKNOWN : sum);
        }
        return sums;
    }
}
