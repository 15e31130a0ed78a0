package io.ottla.broker.plugins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.bridge.PluginThreads;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PluginThreadsTest {
    @Test
    void aLateCallIsRefusedByName() {
        PluginThreads threads =
                PluginThreads.of(Map.of("plugin", "a.Slow", "ottla.plugin.timeout.ms", "1"), List.of("plugin"));

        assertThatThrownBy(() -> threads.call("t", new CompletableFuture<>()::get))
                .hasMessageStartingWith("the plug-in a.Slow did not respond within 1 ms");
    }

    @Test
    void anErrorFailsOnlyItsCall() {
        PluginThreads threads = new PluginThreads("a.Broken", 60_000);
        for (int call = 0; call <= PluginThreads.THREADS_OF_SUBJECT_MAX; call++) {
            assertThatThrownBy(() -> threads.call("t", () -> {
                        throw new NoClassDefFoundError("a/B");
                    }))
                    .hasMessage("the plug-in a.Broken failed: java.lang.NoClassDefFoundError: a/B");
        }
    }

    @Test
    void hangingCallsAboutOneSubjectLeaveThreadsForOthers() throws InterruptedException {
        PluginThreads threads = new PluginThreads("a.Slow", 120_000);
        CompletableFuture<Void> end = new CompletableFuture<>();
        CountDownLatch asking = new CountDownLatch(2 * PluginThreads.THREADS_MAX);
        Semaphore hanging = new Semaphore(0);
        try (var clients = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int call = 0; call < 2 * PluginThreads.THREADS_MAX; call++) {
                clients.execute(() -> {
                    asking.countDown();
                    threads.call("slow", () -> {
                        hanging.release();
                        return end.join();
                    });
                });
            }
            try {
                asking.await();
                hanging.acquire(PluginThreads.THREADS_OF_SUBJECT_MAX);
                assertThat(threads.call("other", hanging::availablePermits)).isZero();
            } finally {
                end.complete(null);
            }
        }
    }
}
