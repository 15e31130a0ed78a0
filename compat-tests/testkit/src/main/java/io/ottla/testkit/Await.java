package io.ottla.testkit;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Waits for a condition that only polling can check, such as the state of a broker in another process. */
public final class Await {
    private static final long PAUSE_MS = 20;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private Await() {}

    /**
     * Returns when {@code condition} holds. Fails after {@code atMost}; {@code what} describes the condition in the
     * error message.
     */
    public static void until(Duration atMost, Supplier<String> what, BooleanSupplier condition) {
        long deadlineNanos = System.nanoTime() + atMost.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new AssertionError("waited " + atMost.toSeconds() + " s for " + what.get());
            }
            pause();
        }
    }

    /** Returns when {@code condition} holds. Fails after two minutes, or if the condition throws. */
    public static void until(Callable<Boolean> condition) {
        until(PATIENCE, () -> "a condition", () -> {
            try {
                return condition.call();
            } catch (Exception e) {
                throw new AssertionError("could not check the condition", e);
            }
        });
    }

    private static void pause() {
        try {
            Thread.sleep(PAUSE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while waiting", e);
        }
    }
}
