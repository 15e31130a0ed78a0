package io.ottla.compat.accidents;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.KafkaException;

/** The time for which clients try again before they give up. */
public record Patience(Duration limit) {
    /** One attempt. An error of a client counts as a failure. */
    public interface Attempt {
        boolean succeeds() throws ExecutionException, InterruptedException, IOException;
    }

    private static final long PAUSE_MS = 20;

    /** Repeats an attempt, and returns the time until it succeeded. */
    public Optional<Duration> time(Attempt attempt) throws InterruptedException {
        long sinceNanos = System.nanoTime();
        while (!succeeds(attempt)) {
            if (System.nanoTime() - sinceNanos > limit.toNanos()) {
                return Optional.empty();
            }
            Thread.sleep(PAUSE_MS);
        }
        return Optional.of(Duration.ofNanos(System.nanoTime() - sinceNanos));
    }

    /** Repeats an attempt that has to succeed. */
    public void await(String what, Attempt attempt) throws InterruptedException {
        if (time(attempt).isEmpty()) {
            throw new IllegalStateException("waited " + limit.toSeconds() + " s for " + what);
        }
    }

    private static boolean succeeds(Attempt attempt) throws InterruptedException {
        try {
            return attempt.succeeds();
        } catch (ExecutionException | KafkaException | IOException notYet) {
            return false;
        }
    }
}
