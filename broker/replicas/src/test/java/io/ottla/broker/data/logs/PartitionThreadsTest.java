package io.ottla.broker.data.logs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how tasks on the disk threads report their end. */
class PartitionThreadsTest {
    private final PartitionThreads threads = new PartitionThreads(1, 1, 1, () -> 0);

    @AfterEach
    void end() throws InterruptedException {
        threads.endFlushes();
        threads.endRest();
    }

    @Test
    void anErrorIsReportedAsAFailure() throws Exception {
        OutOfMemoryError broken = new OutOfMemoryError("of the test");
        CompletableFuture<Object> told = new CompletableFuture<>();
        threads.flushers()
                .submit(
                        () -> {
                            throw broken;
                        },
                        failure -> told.complete(failure.orElseThrow()));
        assertThat(told.get(20, TimeUnit.SECONDS)).isSameAs(broken);
    }
}
