package io.ottla.broker.testing.call;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The time that one call of a test may take. Repeats the call's steps on its thread until they succeed. */
public final class Patience {
    /** Longer than the default session of a group's member. */
    public static final Duration USUAL = Duration.ofSeconds(60);

    private static final long PAUSE_MAX_MS = 20;

    private final String goal;
    private final Duration timeout;
    private final long begunNs = System.nanoTime();

    @FunctionalInterface
    public interface Attempt<T> {
        T run() throws NotYetException;
    }

    @FunctionalInterface
    public interface Step {
        void run() throws NotYetException;
    }

    /** @param goal the words after "waited for" in an error */
    public Patience(String goal, Duration timeout) {
        this.goal = goal;
        this.timeout = timeout;
    }

    public Patience(String goal) {
        this(goal, USUAL);
    }

    /** @throws AssertionError when the time is over */
    public <T> T get(Attempt<T> attempt) {
        for (long pauseMs = 1; ; pauseMs = Math.min(PAUSE_MAX_MS, pauseMs + 1)) {
            try {
                return attempt.run();
            } catch (NotYetException obstacle) {
                if (Duration.ofNanos(System.nanoTime() - begunNs).compareTo(timeout) >= 0) {
                    throw new AssertionError(
                            "waited " + timeout.toMillis() + " ms for " + goal + ", but " + obstacle.getMessage(),
                            obstacle);
                }
            }
            try {
                Thread.sleep(pauseMs);
            } catch (InterruptedException e) {
                throw interrupted(e);
            }
        }
    }

    public void until(Step step) {
        boolean unused = get(() -> {
            step.run();
            return true;
        });
    }

    /** Waits for the work of another thread, as a part of an attempt. */
    public static <T> T result(Future<T> work, Duration timeout, String obstacle) throws NotYetException {
        try {
            return work.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new NotYetException(obstacle);
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause().getMessage(), e.getCause());
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
    }

    private static IllegalStateException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new IllegalStateException("interrupted while waiting for the brokers", cause);
    }
}
