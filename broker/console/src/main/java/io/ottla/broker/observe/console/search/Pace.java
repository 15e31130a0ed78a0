package io.ottla.broker.observe.console.search;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Makes one step of a search work in short slices, with rests between them. A client's request that needs the same core
 * then waits less, and the search's garbage causes fewer pauses.
 */
public final class Pace {
    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final int REST_FACTOR = 4;

    /** A slice that earns a longer rest has mostly waited, as for a bucket. */
    private static final long REST_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

    /** Blocks the thread. */
    @FunctionalInterface
    interface Sleep {
        void forNanos(long nanos) throws InterruptedException;
    }

    private final LongSupplier clockNanos;
    private final Sleep sleep;
    private final long stepBeganNanos;
    private long sliceBeganNanos;
    private long fetchedNanos;

    Pace(LongSupplier clockNanos, Sleep sleep) {
        this.clockNanos = clockNanos;
        this.sleep = sleep;
        this.stepBeganNanos = clockNanos.getAsLong();
        this.sliceBeganNanos = stepBeganNanos;
    }

    public static Pace fromNow() {
        return new Pace(System::nanoTime, TimeUnit.NANOSECONDS::sleep);
    }

    /** Called after each piece of work. */
    public void restIfDue() throws InterruptedException {
        long workedNanos = clockNanos.getAsLong() - sliceBeganNanos;
        if (workedNanos >= SLICE_NANOS) {
            sleep.forNanos(Math.min(REST_NANOS_MAX, REST_FACTOR * workedNanos));
            sliceBeganNanos = clockNanos.getAsLong();
        }
    }

    /** Called when a fetch has returned. */
    public void fetched() {
        fetchedNanos = clockNanos.getAsLong();
    }

    /** Fetched messages get a step's time of their own. Or else each slow fetch would lead to only one of them. */
    public boolean isFetchOver() {
        return sliceBeganNanos - fetchedNanos >= STEP_NANOS;
    }

    /** Tells if it is too late for another fetch. */
    public boolean isStepOver() {
        return sliceBeganNanos - stepBeganNanos >= STEP_NANOS;
    }
}
