package io.ottla.broker.testing.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.testkit.Await;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class SharedRunsTest {
    private final AtomicInteger begun = new AtomicInteger();

    @Test
    void callersThatArriveDuringARunShareTheNextRun() throws InterruptedException {
        Semaphore ends = new Semaphore(0);
        SharedRuns runs = new SharedRuns(() -> {
            begun.incrementAndGet();
            ends.acquireUninterruptibly();
        });
        Thread first = Thread.startVirtualThread(runs::run);
        Await.until(() -> begun.get() == 1);
        List<Thread> later = Stream.generate(() -> Thread.startVirtualThread(runs::run))
                .limit(200)
                .toList();
        Await.until(() -> later.stream().allMatch(caller -> caller.getState() == Thread.State.WAITING));

        ends.release(1 + later.size());
        first.join();
        for (Thread caller : later) {
            caller.join();
        }

        assertThat(begun).hasValue(2);
    }

    @Test
    void aFailureReachesItsCallerAndNoLaterCaller() {
        SharedRuns runs = new SharedRuns(() -> {
            if (begun.incrementAndGet() == 1) {
                throw new AssertionError("too late");
            }
        });

        assertThatThrownBy(runs::run).isInstanceOf(AssertionError.class).hasMessage("too late");
        runs.run();

        assertThat(begun).hasValue(2);
    }
}
