package io.ottla.storage.retention;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells when the records of a log have reached its leader, if that was long after their timestamps. A record's age counts
 * from the later of both times. Immutable.
 *
 * <p>The times belong to offsets. So they are the same on each replica, and outlast compactions and repairs. A log whose
 * records come on time has no steps.
 *
 * @param steps ascending in both offset and time. Each holds up to the next one
 */
public record Arrivals(List<Step> steps) {
    public static final Arrivals NONE = new Arrivals(List.of());

    /** The time of a record before the first step. It is before each timestamp. */
    public static final long NO_TIME = -1;

    /** Beyond this number, neighbours are merged. That adds at most 3% of the log's span of time to a record's life. */
    static final int STEPS_MAX = 64;

    /** The clocks of two leaders may differ by this much. */
    private static final long CLOCKS_DIFFER_MS = 60_000;

    /** The records from {@code offset} on count as arrived at {@code timeMs}. */
    public record Step(long offset, long timeMs) {}

    /** Sorts the steps, and drops those that make no record younger. */
    public static Arrivals of(Stream<Step> any) {
        List<Step> kept = new ArrayList<>();
        any.sorted(Comparator.comparingLong(Step::offset).thenComparingLong(step -> -step.timeMs()))
                .forEachOrdered(step -> {
                    if (kept.isEmpty() || step.timeMs() > kept.getLast().timeMs()) {
                        kept.add(step);
                    }
                });
        return kept.isEmpty() ? NONE : new Arrivals(List.copyOf(kept));
    }

    public boolean isEmpty() {
        return steps.isEmpty();
    }

    /** The arrival of the record at {@code offset}, or {@link #NO_TIME}. No earlier record has a later one. */
    public long timeMsAt(long offset) {
        int index = floor(offset);
        return index < 0 ? NO_TIME : steps.get(index).timeMs();
    }

    /** The first offset that has arrived at {@code timeMs} or later; {@code Long.MAX_VALUE} if there is none. */
    public long firstOffsetSince(long timeMs) {
        for (Step step : steps) {
            if (step.timeMs() >= timeMs) {
                return step.offset();
            }
        }
        return Long.MAX_VALUE;
    }

    /** The steps that hold for the records from {@code offset} on. */
    public Arrivals from(long offset) {
        int first = floor(offset);
        return first <= 0 ? this : new Arrivals(List.copyOf(steps.subList(first, steps.size())));
    }

    /**
     * Returns the arrivals after a leader has appended a batch at {@code offset}.
     *
     * @param toleranceMs a batch that seems older by no more than this gets no step
     */
    public Arrivals afterAppend(long offset, long timestampMs, long nowMs, long toleranceMs) {
        Arrivals kept = this;
        if (!isEmpty() && (steps.getLast().offset() > offset || steps.getLast().timeMs() > nowMs + CLOCKS_DIFFER_MS)) {
            // The log was truncated, or a clock was ahead. A step in the future would stop retention for all later
            // records.
            kept = of(before(offset + 1).map(step -> new Step(step.offset(), Math.min(step.timeMs(), nowMs))));
        }
        return nowMs - Math.max(timestampMs, kept.timeMsAt(offset)) > toleranceMs
                ? of(Stream.concat(kept.steps.stream(), Stream.of(new Step(offset, nowMs))))
                : kept;
    }

    /** Returns the arrivals of a log that goes on at {@code offset} with the records of a log that has {@code theirs}. */
    public Arrivals continuedBy(Arrivals theirs, long offset) {
        return from(offset).equals(theirs) ? this : of(Stream.concat(before(offset), theirs.steps.stream()));
    }

    /** Merges the steps that are closest in time, until {@link #STEPS_MAX} are left. No record gets older by that. */
    public Arrivals thinnedOut() {
        List<Step> kept = new ArrayList<>(steps);
        while (kept.size() > STEPS_MAX) {
            // Step i may be merged already, so only the step before it tells how old its first records can be.
            int best = 1;
            for (int i = 2; i + 1 < kept.size(); i++) {
                best = spanAround(kept, i) < spanAround(kept, best) ? i : best;
            }
            kept.set(
                    best,
                    new Step(kept.get(best).offset(), kept.remove(best + 1).timeMs()));
        }
        return kept.size() == steps.size() ? this : new Arrivals(List.copyOf(kept));
    }

    private static long spanAround(List<Step> steps, int index) {
        return steps.get(index + 1).timeMs() - steps.get(index - 1).timeMs();
    }

    private Stream<Step> before(long offset) {
        return steps.stream().filter(step -> step.offset() < offset);
    }

    private int floor(long offset) {
        int index = steps.size() - 1;
        while (index >= 0 && steps.get(index).offset() > offset) {
            index--;
        }
        return index;
    }
}
