package io.ottla.broker.shard;

import io.ottla.controller.Pauses;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/**
 * Gives a shard its turns, one at a time. A shard owns some of the broker's partitions, and handles the messages for
 * them in turns. A turn runs on the shard's own thread or on a <em>visitor</em>. A visitor is a thread that has just
 * sent messages to the shard in a {@link SendBurst}. The thread that sets {@code held} owns the shard until it clears
 * the flag.
 *
 * <pre>
 *   free ──thread: messages, or a timer is due──► held ──nothing left──► free
 *   free ──visitor: has sent something──────────► held ──nothing left──► free
 * </pre>
 *
 * <p>Visits save time. Without them, a request would wake the shard's thread, and the answer would wake the I/O loop.
 * Waking two threads takes longer than handling a small request. A visitor leaves its messages in the inbox if the
 * shard is held. The holder checks the inbox again after it has released the shard.
 *
 * <p>A sender wakes the shard's thread only if {@code sleeping} is set. This saves system calls. The thread sets
 * {@code sleeping} before it checks the inbox. The sender fills the inbox before it checks {@code sleeping}. So either
 * the thread finds the message, or the sender wakes the thread.
 */
final class ShardThread {

    /**
     * After this many turns in a row, a visitor goes back to its own work and leaves the rest to the shard's thread.
     */
    private static final int VISITOR_TURNS_MAX = 4;

    private final Shard shard;
    private final LongSupplier clockMs;
    private final long madeAtNs = System.nanoTime();
    private final Pauses pauses = new Pauses(0);
    private final ThreadLocal<SendBurst> bursts;
    private final Thread thread;
    private final Thread.UncaughtExceptionHandler onFatal;
    private final AtomicBoolean held = new AtomicBoolean();
    private final AtomicBoolean sleeping = new AtomicBoolean();
    private volatile long sleepsUntilMs;
    private long sleepMaxMs = Pauses.SLEEP_MAX_MS;
    private volatile boolean stopping;
    private volatile boolean broken;
    private volatile boolean admitsVisitors = true;
    /** Null unless the idle time is measured. */
    private volatile IdleClock idle;

    /**
     * Creates the thread without starting it. An exception that leaves a turn stops the shard and is passed to
     * {@code onFatal}.
     *
     * @param clockMs the time of day; timers use another clock, since this one can be set
     */
    ShardThread(
            String name,
            Shard shard,
            LongSupplier clockMs,
            ThreadLocal<SendBurst> bursts,
            Thread.UncaughtExceptionHandler onFatal) {
        this.shard = shard;
        this.clockMs = clockMs;
        this.bursts = bursts;
        this.onFatal = onFatal;
        this.thread = new Thread(this::run, "ottla-" + name + "-" + shard.index());
        shard.onMessage(this::sent);
        shard.timeBy(this::steadyMs);
    }

    void start() {
        thread.start();
    }

    void admitVisitors(boolean admits) {
        admitsVisitors = admits;
    }

    IdleClock measureIdleTime() {
        idle = new IdleClock();
        return idle;
    }

    /** Makes the thread end when it has handled all messages sent so far. */
    void stop() {
        stopping = true;
        wakeIfAsleep();
    }

    /**
     * Waits until the thread has ended. Returns false when that takes longer than {@code patience} or the caller is
     * interrupted.
     */
    boolean awaitEnd(Duration patience) {
        try {
            return thread.join(patience);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Takes turns on the caller's thread while there are messages and no other thread holds the shard. */
    void visit() {
        for (int turns = 0; shard.hasMessages(); turns++) {
            if (turns == VISITOR_TURNS_MAX || !admitsVisitors) {
                wakeIfAsleep();
                return;
            }
            if (!held.compareAndSet(false, true)) {
                return;
            }
            takeTurn();
            long nextTimerMs = shard.nextTimerMs();
            letGo();
            if (nextTimerMs < sleepsUntilMs) {
                wakeIfAsleep();
            }
        }
    }

    /** Lets the thread sleep until its next timer. Called before {@link #start}. */
    void relyOnPulse() {
        sleepMaxMs = Long.MAX_VALUE;
    }

    /** Notes that the shard could run now, unless it is in a turn. */
    void pulse() {
        if (held.compareAndSet(false, true)) {
            shard.wasPaused(pauses.pausedMs(steadyMs(), Pauses.SLEEP_MAX_MS));
            long nextTimerMs = shard.nextTimerMs();
            letGo();
            if (shard.hasMessages() || nextTimerMs < sleepsUntilMs) {
                wakeIfAsleep();
            }
        }
    }

    private void run() {
        while (!broken && (!stopping || shard.hasMessages())) {
            if (!held.compareAndSet(false, true)) {
                // The holder wakes this thread if there is a timer to wait for.
                sleeping(Long.MAX_VALUE);
                sleep(Pauses.SLEEP_MAX_MS, held.get());
            } else if (takeTurn() > 0) {
                letGo();
            } else {
                long nextTimerMs = shard.nextTimerMs();
                sleeping(nextTimerMs);
                letGo();
                sleep(Math.min(nextTimerMs - steadyMs(), sleepMaxMs), !shard.hasMessages());
            }
        }
        while (!broken && !held.compareAndSet(false, true)) {
            Thread.onSpinWait();
        }
        // The shard stays held, so that no thread can take another turn.
        shard.failQueued(new IllegalStateException(broken ? "the shard is broken" : "the shard has stopped"));
    }

    private int takeTurn() {
        setIdle(false);
        try {
            long nowMs = clockMs.getAsLong();
            long steadyMs = steadyMs();
            shard.wasPaused(pauses.pausedMs(steadyMs, Pauses.SLEEP_MAX_MS));
            return shard.turn(nowMs, steadyMs);
        } catch (Throwable escaped) {
            broken = true;
            // Only the shard's own thread may empty the inbox now.
            wakeIfAsleep();
            onFatal.uncaughtException(Thread.currentThread(), escaped);
            return 0;
        } finally {
            setIdle(true);
        }
    }

    private void setIdle(boolean isIdle) {
        if (idle != null) {
            idle.setRunning(isIdle);
        }
    }

    private long steadyMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - madeAtNs);
    }

    private void letGo() {
        if (!broken) {
            held.set(false);
        }
    }

    /**
     * Announces that the thread is about to sleep, until {@code untilMs} at most. If a visitor leaves a timer that is
     * due earlier, the visitor wakes the thread.
     */
    private void sleeping(long untilMs) {
        sleepsUntilMs = untilMs;
        sleeping.set(true);
    }

    private void sleep(long durationMs, boolean nothingToDo) {
        if (nothingToDo && !stopping && !broken) {
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(durationMs));
        }
        sleeping.set(false);
    }

    /** Called after each message, on the thread that has sent it. */
    private void sent() {
        SendBurst burst = bursts.get();
        if (burst.isUnderWay()) {
            burst.add(this);
        } else if (!held.get()) {
            wakeIfAsleep();
        }
    }

    private void wakeIfAsleep() {
        if (sleeping.get() && sleeping.compareAndSet(true, false)) {
            LockSupport.unpark(thread);
        }
    }
}
