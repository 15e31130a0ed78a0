package io.ottla.bench.compare;

import java.io.IOException;
import java.util.Map;

/** Measures one case of the comparison with Kafka, for example the time of a start. */
@FunctionalInterface
interface Step {
    /** Measures the case on the broker whose turn it is. */
    Map<Measure, Double> measure(Turn turn) throws IOException, InterruptedException;
}
