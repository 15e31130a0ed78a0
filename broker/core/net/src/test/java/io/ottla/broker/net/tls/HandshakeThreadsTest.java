package io.ottla.broker.net.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class HandshakeThreadsTest {
    private final AtomicLong nowNs = new AtomicLong();
    private final HandshakeThreads threads = new HandshakeThreads(1, nowNs::get);
    private final BlockingQueue<String> done = new LinkedBlockingQueue<>();

    @Test
    void theNewestStepIsFirstAndThoseThatHaveTimedOutAreDropped() throws InterruptedException {
        Semaphore isFree = new Semaphore(0);
        threads.execute(isFree::acquireUninterruptibly);
        for (String step : List.of("timed out", "old", "new")) {
            threads.execute(() -> done.add(step));
            nowNs.addAndGet(TimeUnit.MILLISECONDS.toNanos(TlsEndpoint.CLIENT_HANDSHAKE_MS * 2 / 3));
        }
        assertThat(threads.waitingCount()).isEqualTo(2);
        isFree.release();
        assertThat(List.of(done.take(), done.take())).containsExactly("new", "old");

        threads.shutdown();
    }
}
