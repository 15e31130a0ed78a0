package io.ottla.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.bench.proc.ProcessUsage;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/** Tests the arithmetic of the production cases. */
class ProductionTest {
    /** In 10 s, the brokers take 7.5 s of CPU time, a third of it for their compilers. */
    @Test
    void theCostOfARecordLeavesOutTheCompilers() {
        var from = new Production.Moment(
                100, new Histogram(3), new Usage(5_000_000_000L, new ProcessUsage(900, 0, 0), 400, 0));
        var to = new Production.Moment(
                2_100, new Histogram(3), new Usage(15_000_000_000L, new ProcessUsage(8_400, 2_048, 0), 2_900, 0));
        assertThat(to.costsSince(from))
                .containsEntry(Measure.RECORDS_PER_S, 200.0)
                .containsEntry(Measure.CPU_CORES, 0.5)
                .containsEntry(Measure.COMPILER_CORES, 0.25)
                .containsEntry(Measure.CPU_US_PER_RECORD, 2_500.0)
                .containsEntry(Measure.RESIDENT_MIB, 2.0);
    }
}
