package io.ottla.bench.soak;

import io.ottla.bench.soak.fault.FaultKind;
import java.time.Duration;
import java.util.List;

/**
 * The choices for one run.
 *
 * @param acks that of the writers outside transactions
 * @param faults those to draw from, as far as the machine can cause them
 */
record Plan(Duration time, long seed, String acks, List<FaultKind> faults) {}
