package io.ottla.bench.compare;

import io.ottla.bench.stock.OpenMessagingClients;
import java.time.Duration;
import java.util.List;

/** The cases on an {@link OpenMessagingCluster}. */
final class OpenMessagingCases {
    private static final Case FIXED_RATE = new Case(
            "OpenMessaging, 10,000 records/s",
            Case.When.BY_NAME,
            OpenMessagingCluster.step(OpenMessagingCluster.RECORDS_PER_S, Duration.ofMinutes(5)),
            List.of(
                    Row.of(Measure.P50_MS),
                    Row.of(Measure.P99_MS, 1 / 10.0),
                    Row.of(Measure.P999_MS),
                    Row.of(Measure.USUAL_WORST_MS),
                    Row.of(Measure.WORST_MS),
                    Row.of(Measure.END_TO_END_P99_MS),
                    Row.of(Measure.RECORDS_PER_S),
                    Row.of(Measure.CPU_US_PER_RECORD),
                    Row.of(Measure.COMPILERS_PERCENT),
                    Row.of(Measure.IDLE_PERCENT)));

    private static final Case UNLIMITED = new Case(
            "OpenMessaging, unlimited",
            Case.When.BY_NAME,
            OpenMessagingCluster.step(OpenMessagingClients.UNLIMITED, Duration.ofMinutes(1)),
            List.of(
                    Row.of(Measure.RECORDS_PER_S, 2),
                    Row.of(Measure.CPU_US_PER_RECORD, 1 / 3.0),
                    Row.of(Measure.END_TO_END_P99_MS),
                    Row.of(Measure.GENERATOR_CORES),
                    Row.of(Measure.COMPILERS_PERCENT),
                    Row.of(Measure.IDLE_PERCENT)));

    /** The unlimited rounds come last, since the writeback of their records would disturb the others. */
    static final Family FAMILY = new Family(
            "Three nodes without TLS, Java clients as in OpenMessaging's benchmark",
            3,
            List.of(List.of(FIXED_RATE), List.of(UNLIMITED)),
            Family.Order.ALONE,
            Cores.REAL);

    private OpenMessagingCases() {}
}
