package io.ottla.bench.soak;

import io.ottla.bench.aged.AgedSize;
import io.ottla.bench.soak.fault.FaultKind;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The choices for one run.
 *
 * @param acks that of the writers outside transactions
 * @param faults those to draw from, as far as the machine can cause them
 * @param cores the number that each node's JVM sees
 * @param aged the old records on each node; empty for a new cluster
 * @param slowdown the factor of the applications' pauses
 */
record Plan(
        Duration time,
        long seed,
        String acks,
        List<FaultKind> faults,
        int cores,
        Optional<AgedSize> aged,
        int slowdown) {
    /** Enough for races between shards, also on a small machine. */
    static final int USUAL_CORES = 16;

    /** A run on a new cluster, at the full load. */
    Plan(Duration time, long seed, String acks, List<FaultKind> faults, int cores) {
        this(time, seed, acks, faults, cores, Optional.empty(), 1);
    }
}
