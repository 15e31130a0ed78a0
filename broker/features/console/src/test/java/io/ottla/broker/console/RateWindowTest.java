package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests how a rate is computed from the values of a counter at different times. */
class RateWindowTest {
    private final RateWindow<String> window = new RateWindow<>();

    @Test
    void aRateNeedsTwoReadings() {
        window.add(1_000, Map.of("a", 50L));
        assertThat(window.perSecond("a")).isNaN();

        window.add(3_000, Map.of("a", 60L, "new", 5L));
        assertThat(window.perSecond("a")).isEqualTo(5);
        assertThat(window.perSecond("new")).isZero();
        assertThat(window.perSecond("unknown")).isZero();
    }

    @Test
    void onlyTheLastTenSecondsCount() {
        for (int second = 0; second <= 30; second++) {
            window.add(second * 1_000L, Map.of("a", second < 20 ? 0L : (second - 20) * 7L));
        }
        assertThat(window.perSecond("a")).isEqualTo(7);
    }

    @Test
    void readingsThatAreFarApartAreComparedNevertheless() {
        window.add(0, Map.of("a", 0L));
        window.add(60_000, Map.of("a", 120L));
        window.add(120_000, Map.of("a", 300L));

        assertThat(window.perSecond("a")).isEqualTo(3);
    }
}
