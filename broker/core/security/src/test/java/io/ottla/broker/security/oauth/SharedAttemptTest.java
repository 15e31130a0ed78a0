package io.ottla.broker.security.oauth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that threads share an attempt, such as a request to an issuer of tokens. One thread makes the attempt, and the
 * others wait for its end.
 */
@Timeout(60)
class SharedAttemptTest {
    private final SharedAttempt shared = new SharedAttempt();
    private final AtomicInteger attempts = new AtomicInteger();

    @Test
    void threadsThatComeDuringAnAttemptWaitForItsEnd() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch end = new CountDownLatch(1);
        Thread first = Thread.ofPlatform()
                .start(() -> shared.run(() -> {
                    attempts.incrementAndGet();
                    begun.countDown();
                    awaitQuietly(end);
                }));
        begun.await();
        List<Thread> others = Stream.generate(
                        () -> Thread.ofPlatform().start(() -> shared.run(attempts::incrementAndGet)))
                .limit(3)
                .toList();
        for (Thread other : others) {
            while (other.getState() != Thread.State.WAITING) {
                assertThat(other.isAlive()).isTrue();
                Thread.onSpinWait();
            }
        }

        end.countDown();
        first.join();
        for (Thread other : others) {
            other.join();
        }
        assertThat(attempts).hasValue(1);
    }

    @Test
    void anAttemptCanFollowOneThatFailed() {
        assertThatThrownBy(() -> shared.run(() -> {
                    throw new IllegalStateException("failed");
                }))
                .hasMessage("failed");

        shared.run(attempts::incrementAndGet);
        shared.run(attempts::incrementAndGet);
        assertThat(attempts).hasValue(2);
    }

    private static void awaitQuietly(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
