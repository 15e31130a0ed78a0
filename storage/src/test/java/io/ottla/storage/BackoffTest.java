package io.ottla.storage;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackoffTest {
    @Test
    void thePauseDoublesUpToItsLimit() {
        assertThat(IntStream.of(0, 1, 2, 3, 4, 5, 65, Integer.MAX_VALUE).mapToLong(new Backoff(50, 500)::pauseMs))
                .containsExactly(0L, 50L, 100L, 200L, 400L, 500L, 500L, 500L);
    }

    @Test
    void aLimitBelowTheFirstPauseDoesNotShortenIt() {
        assertThat(IntStream.of(1, 2, 100).mapToLong(new Backoff(Integer.MAX_VALUE, 10)::pauseMs))
                .containsOnly((long) Integer.MAX_VALUE);
    }
}
