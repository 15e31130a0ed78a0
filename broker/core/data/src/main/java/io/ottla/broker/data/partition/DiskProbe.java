package io.ottla.broker.data.partition;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Tries a write and an fsync in one log directory, when another broker wants to hand its work over. A follower may not
 * have used its disk since the fault began, so it would not know that it has the same fault. Safe from any thread.
 */
final class DiskProbe {
    private static final String FILE_NAME = "ottla-probe";
    private static final int FILE_BYTES = 512;
    private static final long PAUSE_MS = 400;

    /** Outlasts the longest pause between two questions of a leader. */
    private static final long VALID_MS = 8_000;

    private final Path file;
    private final DiskWork writers;
    private final LongSupplier clockMs;
    private final AtomicBoolean isRunning = new AtomicBoolean();
    private volatile long beganMs;

    /** Null until the first probe has ended. */
    private volatile Result last;

    private record Result(long tookMs, long endedMs, boolean isWritten) {}

    DiskProbe(Path dir, DiskWork writers, LongSupplier clockMs) {
        this.file = dir.resolve(FILE_NAME);
        this.writers = writers;
        this.clockMs = clockMs;
    }

    /** True if the disk has lately written the file within this time. Begins the next probe. */
    boolean writesWithin(long limitMs, Disk disk) {
        return respondsWithin(limitMs, disk) && last.isWritten();
    }

    /** Like {@link #writesWithin}, but an error counts as a response, as that of a full disk. */
    boolean respondsWithin(long limitMs, Disk disk) {
        long nowMs = clockMs.getAsLong();
        Result result = last;
        boolean isOverdue = isRunning.get() && nowMs - beganMs >= limitMs;
        if ((result == null || nowMs - result.endedMs() >= PAUSE_MS) && isRunning.compareAndSet(false, true)) {
            beganMs = nowMs;
            writers.submit(() -> write(disk), failure -> ended(failure.isEmpty()));
        }
        return !isOverdue && result != null && result.tookMs() < limitMs && nowMs - result.endedMs() < VALID_MS;
    }

    private void write(Disk disk) {
        try {
            try (DiskFile open = disk.open(file, Disk.Mode.CREATE)) {
                open.write(0, ByteBuffer.allocate(FILE_BYTES));
                open.force();
            } finally {
                disk.delete(file);
            }
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
    }

    private void ended(boolean isWritten) {
        long nowMs = clockMs.getAsLong();
        last = new Result(nowMs - beganMs, nowMs, isWritten);
        isRunning.set(false);
    }
}
