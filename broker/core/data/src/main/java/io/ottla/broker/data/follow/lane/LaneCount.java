package io.ottla.broker.data.follow.lane;

import java.util.BitSet;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * The number of lanes to one leader. It doubles when the shards of a lane hold each other up: its answers are large, or
 * a shard keeps coming late. It halves when all answers have been small for a while. Any thread may use it.
 */
final class LaneCount {
    static final long WINDOW_MS = 1_000;
    static final long QUIET_MS = 20_000;

    /** How often shards may miss a request in one window. */
    private static final int LATE_MAX = 10;

    private final Supplier<LaneLimits> limits;
    private final AtomicReference<State> state;

    /** @param neededMs the last time at which fewer lanes would not have done */
    private record State(int lanes, long neededMs) {}

    /** @param limits returns the present limits, whose minimum an operator may change */
    LaneCount(Supplier<LaneLimits> limits) {
        this.limits = limits;
        this.state = new AtomicReference<>(new State(limits.get().min(), 0));
    }

    int get() {
        return Math.max(limits.get().min(), state.get().lanes());
    }

    Meter newMeter() {
        return new Meter();
    }

    /** Measures one lane, which owns it. */
    final class Meter {
        /** The number of lanes when the window began; 0 before the first one. */
        private int lanes;

        private long endMs = Long.MIN_VALUE;
        private long answers;
        private long bytes;
        private int late;
        private final BitSet shardsWithRecords = new BitSet();

        void cameLate() {
            late++;
        }

        void answered(List<MergedSession.Part> parts, long nowMs) {
            answers++;
            for (MergedSession.Part part : parts) {
                if (part.recordBytes() > 0) {
                    bytes += part.recordBytes();
                    shardsWithRecords.set(part.shard());
                }
            }
            if (nowMs >= endMs) {
                lanes = state.updateAndGet(present -> next(present, nowMs)).lanes();
                endMs = nowMs + WINDOW_MS;
                answers = 0;
                bytes = 0;
                late = 0;
                shardsWithRecords.clear();
            }
        }

        private State next(State present, long nowMs) {
            if (present.lanes() != lanes) {
                return present;
            }
            LaneLimits limits = LaneCount.this.limits.get();
            if (shardsWithRecords.cardinality() > 1 && (bytes / answers >= limits.largeBytes() || late > LATE_MAX)) {
                return new State(Math.min(limits.max(), 2 * Math.max(limits.min(), lanes)), nowMs);
            }
            if (bytes / answers >= limits.smallBytes()) {
                return new State(lanes, nowMs);
            }
            return nowMs - present.neededMs() < QUIET_MS
                    ? present
                    : new State(Math.max(limits.min(), lanes / 2), nowMs);
        }
    }
}
