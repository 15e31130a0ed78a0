package io.ottla.broker.observe.console;

import io.ottla.broker.observe.console.request.Refusal;
import io.ottla.broker.observe.console.request.Weight;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The place of a request among those in progress. Used by the request's thread. */
final class Turn implements AutoCloseable {
    private static final long PATIENCE_S = 10;

    private final Semaphore weights;
    private final int units;
    private boolean isTaken;

    /** @param weights has a permit for each free unit of {@link Weight#TOTAL} */
    Turn(Semaphore weights, Weight weight) {
        this.weights = weights;
        this.units = weight.units();
    }

    /** Waits until the requests in progress leave room for this one. */
    void take() throws Refusal {
        try {
            isTaken = weights.tryAcquire(units, PATIENCE_S, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Refusal.unavailable("the broker stops");
        }
        if (!isTaken) {
            throw Refusal.unavailable("too many others use the console: try again");
        }
    }

    /** Gives the place to others. It may be taken again. */
    @Override
    public void close() {
        if (isTaken) {
            isTaken = false;
            weights.release(units);
        }
    }
}
