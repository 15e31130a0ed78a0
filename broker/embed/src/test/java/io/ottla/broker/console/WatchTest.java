package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.console.request.Refusal;
import io.ottla.broker.console.share.Copies;
import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.peer.client.ClusterClient;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that the console asks the cluster only while it has viewers. All viewers share the answers. */
@Timeout(120)
@Tag("full")
class WatchTest {
    private static final long LONGER_THAN_A_WATCH_WAITS_FOR_VIEWERS_MS = 11_000;
    private static final long AN_HOUR_MS = 3_600_000;
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(20);

    private final AtomicLong clockMs = new AtomicLong(1_000_000);
    private final BlockingQueue<Future<?>> runs = new LinkedBlockingQueue<>();

    private Watch watch(Ottla broker, ExecutorService threads) {
        Endpoint at = broker.endpoints().getFirst();
        Metrics metrics = broker.metrics();
        return new Watch(
                new ClusterClient.Home(1, new InetSocketAddress(at.host(), at.port()), new LongAdder()),
                metrics,
                task -> runs.add(threads.submit(task)),
                clockMs::get,
                new Copies(Long.MAX_VALUE, () -> 0).newCopy());
    }

    @Test
    void aWatchEndsWithoutViewersAndBeginsAgainWithTheNext() throws Exception {
        try (Ottla broker = Ottla.start();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Watch watch = watch(broker, threads);
            assertThat(watch.view().snapshot().brokers()).hasSize(1);
            assertThat(watch.view().snapshot().brokers()).hasSize(1);
            assertThat(runs).hasSize(1);

            clockMs.addAndGet(LONGER_THAN_A_WATCH_WAITS_FOR_VIEWERS_MS);
            runs.take().get();

            assertThat(watch.view().snapshot().takenAtMs()).isEqualTo(clockMs.get());
            assertThat(runs).hasSize(1);
            clockMs.addAndGet(LONGER_THAN_A_WATCH_WAITS_FOR_VIEWERS_MS);
            runs.take().get();
        }
    }

    @Test
    void viewersSeeThePresentAfterTheClockIsSetBack() throws Exception {
        try (Ottla broker = Ottla.start();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Watch watch = watch(broker, threads);
            clockMs.addAndGet(AN_HOUR_MS);
            assertThat(watch.view().snapshot().takenAtMs()).isEqualTo(clockMs.get());

            long presentMs = clockMs.addAndGet(-AN_HOUR_MS);
            long deadlineNs = System.nanoTime() + PATIENCE_NS;
            while (watch.view().snapshot().takenAtMs() > presentMs) {
                assertThat(System.nanoTime()).as("deadline").isLessThan(deadlineNs);
                TimeUnit.MILLISECONDS.sleep(10);
            }

            clockMs.addAndGet(LONGER_THAN_A_WATCH_WAITS_FOR_VIEWERS_MS);
        }
    }

    @Test
    void aWatchWithoutViewersEndsAlthoughTheClockIsSetBack() throws Exception {
        try (Ottla broker = Ottla.start();
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Watch watch = watch(broker, threads);
            clockMs.addAndGet(AN_HOUR_MS);
            assertThat(watch.view().snapshot().brokers()).hasSize(1);

            clockMs.addAndGet(-AN_HOUR_MS);

            assertThat(runs.take()).succeedsWithin(Duration.ofSeconds(30));
        }
    }

    @Test
    void aSlowCensusIsMuchRarerOnlyInAWideCluster() {
        assertThat(Watch.censusIntervalMs(1, 10)).isEqualTo(1_000);
        assertThat(Watch.censusIntervalMs(10, 1_000)).isEqualTo(4_000);
        assertThat(Watch.censusIntervalMs(150, 100_000)).isEqualTo(10_000);
        assertThat(Watch.censusIntervalMs(5_000, 500_000)).isEqualTo(50_000);
    }

    @Test
    void viewersDoNotWaitForAWatchThatFailed() {
        MetricsRegistry metrics = new MetricsRegistry();
        ClusterClient.Home home = new ClusterClient.Home(1, new InetSocketAddress(0), new LongAdder());
        Watch watch = new Watch(
                home,
                metrics,
                task -> {
                    clockMs.set(-1);
                    assertThatThrownBy(task::run).hasMessage("no clock");
                },
                () -> {
                    if (clockMs.get() < 0) {
                        throw new IllegalStateException("no clock");
                    }
                    return clockMs.get();
                },
                new Copies(Long.MAX_VALUE, () -> 0).newCopy());
        assertThatThrownBy(watch::view).isInstanceOf(Refusal.class).hasMessageContaining("could not look");
    }
}
