package io.ottla.broker.data.partition;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.PartitionThreads;
import io.ottla.broker.shard.Shards;
import io.ottla.storage.disk.PageCache;
import io.ottla.storage.disk.Preload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A round of retention has queued many preloads, and the disk is slow to read. The threads are real. */
class PreloadsTest {
    private static final Path DIR = Path.of("/data/a");
    private static final int PARTITIONS = 1_000;

    private final PartitionThreads threads = new PartitionThreads(1, 1, 1, () -> 0);
    private final Preloads preloads =
            new Preloads(Shards.withoutThreads(1, 16).all().getFirst(), threads.flushers());
    private final CompletableFuture<Void> diskAnswers = new CompletableFuture<>();
    private final AtomicInteger loads = new AtomicInteger();

    @BeforeEach
    void queuePreloads() {
        PageCache slow = new PageCache() {
            @Override
            public void loadNames(Path folder) {
                loads.incrementAndGet();
                diskAnswers.join();
            }
        };
        for (int i = 0; i < PARTITIONS; i++) {
            preloads.run(new Preload(slow, DIR.resolve("topic-" + i), List.of()));
        }
    }

    @AfterEach
    void endThreads() throws InterruptedException {
        diskAnswers.complete(null);
        threads.endFlushes();
        threads.endRest();
    }

    @Test
    void flushesAndWritebacksDoNotQueueBehindPreloads() {
        for (DiskWork pool :
                List.of(threads.flushers().forFolder(DIR), threads.flushers().forHistory(DIR))) {
            CompletableFuture<Void> done = new CompletableFuture<>();
            pool.submit(() -> {}, outcome -> done.complete(null));
            assertThat(done).succeedsWithin(Duration.ofSeconds(10));
        }
    }

    @Test
    void aStopSkipsTheQueuedPreloads() throws InterruptedException {
        preloads.stop();
        endThreads();

        assertThat(loads).hasValueLessThan(PARTITIONS / 10);
    }
}
