package io.ottla.broker.part;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.BrokerStartException;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 1, unit = TimeUnit.MINUTES)
class StartProgressTest {
    private static final long LONGER_THAN_THE_TEST_MS = TimeUnit.HOURS.toMillis(1);

    private final StartProgress progress = new StartProgress((done, ms) -> done.get(ms, TimeUnit.MILLISECONDS));
    private final CompletableFuture<Void> endlessStep = new CompletableFuture<>();

    @Test
    void theStartGoesOnWhenALimitedWaitIsOver() throws Exception {
        progress.awaitAtMost(endlessStep, 1, "reporting log directories");
        progress.complete();

        assertThat(endlessStep).as("the step may still end after the start").isNotDone();
        assertThat(progress.fail(failure())).as("a failure after the start").isFalse();
    }

    @Test
    void aFailureEndsALimitedWaitAndTheStart() throws Exception {
        BrokerStartException failure = failure();
        progress.fail(failure);

        progress.awaitAtMost(endlessStep, LONGER_THAN_THE_TEST_MS, "reporting log directories");

        assertThatThrownBy(progress::complete).isSameAs(failure);
    }

    private static BrokerStartException failure() {
        return new BrokerStartException("no usable log directory is left", new IOException("Input/output error"));
    }
}
