package io.ottla.broker.net;

import io.ottla.storage.budget.Sender;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A test fails by its timeout, since the greedy tasks end only afterwards. */
@Timeout(30)
class SlowRequestThreadsTest {
    private static final int GREEDY_TASKS = 20;

    private final SlowRequestThreads threads = new SlowRequestThreads(2);
    private final Semaphore endOfTest = new Semaphore(0);

    @AfterEach
    void stop() {
        endOfTest.release(GREEDY_TASKS);
        threads.end(Duration.ofSeconds(30));
    }

    @Test
    void oneUserDoesNotGetTheLastThread() throws Exception {
        for (int count = 0; count < GREEDY_TASKS; count++) {
            threads.of(Sender.ofUser("User:greedy"), Pipeline.RECORDS).execute(endOfTest::acquireUninterruptibly);
        }

        CompletableFuture.runAsync(() -> {}, threads.of(Sender.ofUser("User:other"), Pipeline.RECORDS))
                .get();
    }

    @Test
    void recordsNeverWaitForOtherKindsOfWork() throws Exception {
        for (int count = 0; count < GREEDY_TASKS; count++) {
            threads.of(Sender.ofUser("User:" + count), Pipeline.NONE).execute(endOfTest::acquireUninterruptibly);
        }

        CompletableFuture.runAsync(() -> {}, threads.of(Sender.ofUser("User:0"), Pipeline.RECORDS))
                .get();
    }
}
