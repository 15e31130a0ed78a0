package io.ottla.broker.data.logs;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.job.DiskJobs;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.environment.PendingDeletions;
import io.ottla.storage.log.environment.RunningDeletion;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Deletes files in steps, so that new topics, checkpoints and DescribeLogDirs need not wait for a terabyte to go. The
 * next start deletes what a stop leaves. Owned by the {@link KeeperThread}.
 */
final class DeletionSteps {
    private static final int STEP_FILES = 1_000;

    /** A disk that discards freed blocks at once takes milliseconds for each file. So a step ends after about 50 ms. */
    private static final int FILES_PER_MS = 20;

    /** A large file counts as one more for each of these, since the kernel has to free its pages and blocks. */
    private static final int BYTES_PER_FILE = 256 << 10;

    /** Beyond this number, deletions run without a pause, or they could fill the heap. */
    private static final int WAITING_MAX = 2_000;

    /** Freeing blocks costs a disk much less than writing them. So many deleted bytes count as one of other work. */
    private static final int BYTES_PER_PACED_BYTE = 16;

    private static final int UNPAID_BYTES_MAX = 32 << 20;
    private static final long RETRY_MS = 1_000;

    private final Disk disk;
    private final DiskJobs jobs;
    private final KeeperThread keeper;
    private final Consumer<StorageFailure> failures;
    private final Deque<RunningDeletion> waiting = new ArrayDeque<>();
    private long filesSincePause;
    private long unpaidBytes;
    private boolean pauses;

    /** The pause that the disk's share has asked for. */
    private long yieldMs;

    DeletionSteps(Disk disk, DiskJobs jobs, KeeperThread keeper, Consumer<StorageFailure> failures) {
        this.disk = disk;
        this.jobs = jobs;
        this.keeper = keeper;
        this.failures = failures;
    }

    void add(PendingDeletions.Deletion deletion) {
        waiting.add(new RunningDeletion(deletion, disk));
        goOn();
    }

    private void goOn() {
        while (!waiting.isEmpty() && ((filesSincePause < STEP_FILES && yieldMs == 0) || waiting.size() > WAITING_MAX)) {
            advance(waiting.remove());
        }
        if (!waiting.isEmpty() && !pauses) {
            pauses = true;
            // Unlike a task for now, a delayed one does not hold up a stop.
            keeper.later(Math.max(1, yieldMs), () -> {
                pauses = false;
                filesSincePause = 0;
                yieldMs = 0;
                goOn();
            });
        }
    }

    /** Small files pay together, since each pause also waits for the disk's other work. */
    private void pay(Path logDir, long bytes) {
        unpaidBytes += bytes;
        if (unpaidBytes >= UNPAID_BYTES_MAX) {
            yieldMs = jobs.shareOf(logDir).spend(unpaidBytes / BYTES_PER_PACED_BYTE);
            unpaidBytes = 0;
        }
    }

    private void advance(RunningDeletion running) {
        try {
            if (!running.isDone()) {
                long beganMs = keeper.nowMs();
                long bytes = running.next();
                long files = 1 + bytes / BYTES_PER_FILE;
                pay(running.deletion().logDir(), bytes);
                filesSincePause += Math.max(files, (keeper.nowMs() - beganMs) * FILES_PER_MS);
                waiting.addFirst(running);
            }
        } catch (Shortage shortage) {
            keeper.later(RETRY_MS, () -> add(running.deletion()));
        } catch (StorageFailure failure) {
            failures.accept(failure);
        }
    }
}
