package io.ottla.broker.console.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the rests of a search, in virtual time. */
class PaceTest {
    @Test
    void theMessagesOfASlowFetchAreStillSearched() throws InterruptedException {
        AtomicLong nowNanos = new AtomicLong();
        Pace pace = new Pace(nowNanos::get, nowNanos::addAndGet, () -> 0);

        nowNanos.addAndGet(3_000_000_000L);
        pace.fetched();
        pace.restIfDue();

        assertThat(pace.isStepOver()).isTrue();
        assertThat(pace.isFetchOver()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, 2, 4", "20, 2, 4", "600, 18, 20"})
    void aSearchYieldsToProducersButStillGoesOn(long produceIntervalMs, long percentMin, long percentMax)
            throws InterruptedException {
        AtomicLong nowNanos = new AtomicLong();
        Pace pace = new Pace(nowNanos::get, nowNanos::addAndGet, () -> nowNanos.get() / 1_000_000 / produceIntervalMs);
        long workedNanos = 0;
        while (!pace.isStepOver()) {
            nowNanos.addAndGet(5_000);
            workedNanos += 5_000;
            pace.restIfDue();
        }

        assertThat(100 * workedNanos / nowNanos.get()).isBetween(percentMin, percentMax);
    }

    @ParameterizedTest
    @ValueSource(longs = {5_000, 10_000_000})
    void aStepEndsAfterASecondAndWorksForAtMostAFifthOfIt(long recordNanos) throws InterruptedException {
        AtomicLong nowNanos = new AtomicLong();
        Pace pace = new Pace(nowNanos::get, nowNanos::addAndGet, () -> 0);
        long workedNanos = 0;

        while (!pace.isStepOver()) {
            nowNanos.addAndGet(recordNanos);
            workedNanos += recordNanos;
            pace.restIfDue();
        }

        assertThat(nowNanos.get()).isBetween(1_000_000_000L, 1_100_000_000L);
        assertThat(workedNanos).isBetween(nowNanos.get() / 20, nowNanos.get() / 5);
    }
}
