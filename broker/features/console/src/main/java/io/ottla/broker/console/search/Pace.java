package io.ottla.broker.console.search;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Makes one step of a search work in short slices, with rests between them. A client's request that needs the same core
 * then waits less, and the search's garbage causes fewer pauses. While producers write, the rests are so long that
 * few of their requests meet a slice or a pause.
 */
public final class Pace {
    private static final long STEP_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long SLICE_NANOS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final int REST_FACTOR = 4;
    private static final int BUSY_REST_FACTOR = 32;

    /** The broker counts as busy for this time after a producer's request. */
    private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A slice that earns a longer rest has mostly waited, as for a bucket. */
    private static final long REST_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(200);

    /** Blocks the thread. */
    @FunctionalInterface
    interface Sleep {
        void forNanos(long nanos) throws InterruptedException;
    }

    private final LongSupplier clockNanos;
    private final Sleep sleep;
    private final LongSupplier produces;
    private final long stepBeganNanos;
    private long sliceBeganNanos;
    private long fetchedNanos;
    private long producesSeen;
    private long busyUntilNanos;

    Pace(LongSupplier clockNanos, Sleep sleep, LongSupplier produces) {
        this.clockNanos = clockNanos;
        this.sleep = sleep;
        this.stepBeganNanos = clockNanos.getAsLong();
        this.sliceBeganNanos = stepBeganNanos;
        this.produces = produces;
        this.producesSeen = produces.getAsLong();
        this.busyUntilNanos = stepBeganNanos;
    }

    /** @param produces counts the requests of this broker's producers */
    public static Pace fromNow(LongSupplier produces) {
        return new Pace(System::nanoTime, TimeUnit.NANOSECONDS::sleep, produces);
    }

    /** Called after each piece of work. */
    public void restIfDue() throws InterruptedException {
        long workedNanos = clockNanos.getAsLong() - sliceBeganNanos;
        if (workedNanos >= SLICE_NANOS) {
            sleep.forNanos(Math.min(REST_NANOS_MAX, (isBusy() ? BUSY_REST_FACTOR : REST_FACTOR) * workedNanos));
            sliceBeganNanos = clockNanos.getAsLong();
        }
    }

    private boolean isBusy() {
        long nowNanos = clockNanos.getAsLong();
        long count = produces.getAsLong();
        if (count != producesSeen) {
            producesSeen = count;
            busyUntilNanos = nowNanos + BUSY_NANOS;
        }
        return nowNanos - busyUntilNanos < 0;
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
