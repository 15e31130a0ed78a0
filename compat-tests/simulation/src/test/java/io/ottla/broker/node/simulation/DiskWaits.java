package io.ottla.broker.node.simulation;

import io.ottla.storage.disk.DiskCall;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;

/** Lets one simulated thread wait in the middle of its calls to the disk. */
final class DiskWaits {
    private final LongSupplier clockMs;
    private final int threadId;

    /** The piece of work that may wait; null if there is none. */
    private Coroutine piece;

    private boolean isRunning;
    private long untilMs;
    private List<DiskCall> pending = List.of();

    DiskWaits(LongSupplier clockMs, int threadId) {
        this.clockMs = clockMs;
        this.threadId = threadId;
    }

    /** Goes on with the piece of work that waits, or else begins {@code next}. */
    void work(Runnable next, boolean mayWait) {
        if (piece == null && !mayWait) {
            next.run();
            return;
        }
        piece = piece == null ? new Coroutine(next) : piece;
        isRunning = true;
        piece.resume();
        isRunning = false;
        piece = piece.isOver() ? null : piece;
    }

    /** Called within each call of the process to the disk. Does nothing if another thread has made the call. */
    void waitUntil(long timeMs, Path file) {
        if (isRunning && clockMs.getAsLong() < timeMs) {
            untilMs = timeMs;
            pending = List.of(new DiskCall(file, threadId, clockMs.getAsLong()));
            piece.suspend();
            pending = List.of();
        }
    }

    /** The end of the present wait, or else {@code otherwiseMs}. */
    long workAtMs(long otherwiseMs) {
        return piece == null ? otherwiseMs : untilMs;
    }

    boolean isWaiting() {
        return piece != null;
    }

    List<DiskCall> pendingCalls() {
        return pending;
    }

    /** Lets the present call return now. */
    void end() {
        untilMs = 0;
    }

    void kill() {
        if (piece != null) {
            piece.kill();
        }
    }
}
