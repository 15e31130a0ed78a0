package io.ottla.bench.soak;

import io.ottla.bench.soak.fault.FaultKind;
import java.time.Duration;
import java.util.List;

/**
 * The choices for one run.
 *
 * @param acks that of the writers outside transactions
 * @param faults those to draw from, as far as the machine can cause them
 * @param cores the number that each node's JVM sees
 */
record Plan(Duration time, long seed, String acks, List<FaultKind> faults, int cores) {
    /** Enough for races between shards, also on a small machine. */
    static final int USUAL_CORES = 16;
}
