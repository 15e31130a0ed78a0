package io.ottla.broker.shard;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A shard tells a long sleep from a pause. */
@Tag("full")
class PulseTest {
    private static final long LONG_MS = 1_200;

    private final Shards shards = Shards.start("pulsed", 2, 100, System::currentTimeMillis, (thread, failure) -> {});
    private final Shard shard = shards.all().getLast();

    @AfterEach
    void theThreadsEndWithTheShards() {
        shards.close();
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().contains("pulsed"));
    }

    /** A busy machine causes real pauses, so one sleep without a long one is enough. */
    @Test
    void aLongSleepIsNoPause() {
        Await.until(Duration.ofMinutes(1), () -> "a sleep without a pause", () -> {
            long beforeMs = pausedMs();
            waitLong();
            return pausedMs() - beforeMs < LONG_MS / 2;
        });
    }

    @Test
    void aLongTurnIsAPause() {
        long beforeMs = pausedMs();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        shard.send(turn -> turn.atEndOfBurst(last -> {
            waitLong();
            ended.complete(null);
        }));
        ended.orTimeout(1, TimeUnit.MINUTES).join();

        assertThat(pausedMs() - beforeMs).isGreaterThan(LONG_MS / 2);
    }

    private long pausedMs() {
        CompletableFuture<Long> paused = new CompletableFuture<>();
        shard.send(turn -> turn.atEndOfBurst(last -> paused.complete(last.pausedMs())));
        return paused.orTimeout(1, TimeUnit.MINUTES).join();
    }

    private static void waitLong() {
        try {
            Thread.sleep(LONG_MS);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
