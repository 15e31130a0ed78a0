package io.ottla.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoublePredicate;
import org.junit.jupiter.api.Test;

/** Tests the search for the highest rate, on clusters whose capacity is known. */
class RateSearchTest {
    private final List<Double> tried = new ArrayList<>();

    private Optional<Double> search(double guess, double stride, DoublePredicate carries) throws Exception {
        tried.clear();
        return RateSearch.from(guess, stride, rate -> {
            tried.add(rate);
            assertThat(tried).hasSizeLessThan(50);
            return Optional.of(rate).filter(carries::test);
        });
    }

    @Test
    void anyCapacityIsFoundWithinATenthByAFewRates() throws Exception {
        for (int i = 4; i < 800; i += 3) {
            double capacity = i;
            for (double stride : List.of(RateSearch.PRECISION, RateSearch.WIDEST_STRIDE)) {
                assertThat(search(50, stride, rate -> rate <= capacity).orElseThrow())
                        .isBetween(capacity / 1.1001, capacity);
                assertThat(Set.copyOf(tried)).hasSizeLessThanOrEqualTo(stride == RateSearch.PRECISION ? 11 : 8);
            }
        }
    }

    @Test
    void aGoodGuessNeedsThreeAttempts() throws Exception {
        assertThat(search(100, RateSearch.PRECISION, rate -> rate < 105)).contains(100.0);
        assertThat(tried).hasSize(3);
    }

    @Test
    void onePauseDoesNotLowerTheResult() throws Exception {
        assertThat(search(50, RateSearch.WIDEST_STRIDE, rate -> tried.size() != 2 && rate <= 200))
                .contains(200.0);
    }

    @Test
    void aClusterThatCarriesNothingHasNoResult() throws Exception {
        assertThat(search(50, RateSearch.WIDEST_STRIDE, rate -> false)).isEmpty();
        assertThat(tried).endsWith(RateSearch.LOWEST_RATE);
    }
}
