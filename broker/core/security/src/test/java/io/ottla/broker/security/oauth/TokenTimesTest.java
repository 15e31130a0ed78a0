package io.ottla.broker.security.oauth;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when a broker requests the next token for its logins to other nodes. */
class TokenTimesTest {
    /** Kafka's default settings. */
    static final TokenTimes DEFAULTS = new TokenTimes(0.8, 0.05, 60_000, 300_000, 100, 10_000);

    @ParameterizedTest
    @CsvSource({
        "3600000, 2880000, 3060000",
        // Five minutes are left for further attempts.
        "600000, 300000, 300000",
        // At least one minute must pass, and five minutes must be left. Only one time fits.
        "360000, 60000, 60000",
        // The token's life is shorter than these two limits together. So both are ignored.
        "100000, 80000, 85000",
        "0, 1000, 1000"
    })
    void aTokenIsReplacedBeforeItExpires(long lifeMs, long earliestMs, long latestMs) {
        assertThat(DEFAULTS.afterTokenMs(lifeMs, 0)).isEqualTo(earliestMs);
        assertThat(DEFAULTS.afterTokenMs(lifeMs, 1)).isEqualTo(latestMs);
    }

    /** A file with a token is read every 10 seconds, and every second when the token is about to expire. */
    @ParameterizedTest
    @CsvSource({"3600000, 10000", "10000, 10000", "9999, 1000"})
    void aFileIsReadOften(long lifeMs, long expectedMs) {
        assertThat(DEFAULTS.forFile().afterTokenMs(lifeMs, 1)).isEqualTo(expectedMs);
    }

    @Test
    void thePauseDoublesWithEachFailureUpToItsLimit() {
        assertThat(IntStream.of(1, 2, 3, 7, 8, 1_000_000).mapToLong(DEFAULTS::afterFailureMs))
                .containsExactly(100L, 200L, 400L, 6_400L, 10_000L, 10_000L);
    }
}
