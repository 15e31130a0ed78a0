package io.ottla.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests the medians and ratios of several rounds. */
class ResultsTest {
    private final Results results = new Results();

    /** The medians are 20 for Kafka and 5 for Ottla. The ratios of the rounds are 0.1, 0.5 and 0.25. */
    @Test
    void ratiosAreTakenWithinARound() {
        add(1, 10, 1);
        add(2, 100, 50);
        add(3, 20, 5);
        Results.Ratios ratios =
                results.ratios("a", Measure.P50_MS, Role.REFERENCE).orElseThrow();
        assertThat(ratios).isEqualTo(new Results.Ratios(20, 5, 0.25, 0.1, 0.5));
    }

    /** Kafka has failed in the second round. */
    @Test
    void aFailedRoundDoesNotShiftTheLaterOnes() {
        add(1, 10, 1);
        results.add("a", Role.OTTLA, 2, Map.of(Measure.P50_MS, 50.0));
        add(3, 20, 10);
        Results.Ratios ratios =
                results.ratios("a", Measure.P50_MS, Role.REFERENCE).orElseThrow();
        assertThat(ratios).isEqualTo(new Results.Ratios(15, 10, 0.3, 0.1, 0.5));
    }

    @Test
    void roundsWithOneBrokerEachHaveNoRatio() {
        results.add("a", Role.REFERENCE, 1, Map.of(Measure.P50_MS, 1.0));
        results.add("a", Role.OTTLA, 2, Map.of(Measure.P50_MS, 1.0));
        assertThat(results.ratios("a", Measure.P50_MS, Role.REFERENCE)).isEmpty();
    }

    @Test
    void aMeasureOfOneBrokerHasNoRatio() {
        results.add("a", Role.OTTLA, 1, Map.of(Measure.P50_MS, 1.0));
        assertThat(results.ratios("a", Measure.P50_MS, Role.REFERENCE)).isEmpty();
    }

    @Test
    void theValueOfTheFirstRoundIsReturned() {
        add(1, 10, 1);
        add(2, 20, 2);
        assertThat(results.first("a", Role.REFERENCE, Measure.P50_MS)).isEqualTo(10);
        assertThatIllegalStateException().isThrownBy(() -> results.first("b", Role.REFERENCE, Measure.P50_MS));
    }

    @Test
    void theMedianIsTheMiddleValue() {
        assertThat(Results.median(List.of(3.0, 1.0, 2.0))).isEqualTo(2);
        assertThat(Results.median(List.of(4.0, 1.0, 3.0, 2.0))).isEqualTo(2.5);
    }

    private void add(int round, double reference, double ottla) {
        results.add("a", Role.REFERENCE, round, Map.of(Measure.P50_MS, reference));
        results.add("a", Role.OTTLA, round, Map.of(Measure.P50_MS, ottla));
    }
}
