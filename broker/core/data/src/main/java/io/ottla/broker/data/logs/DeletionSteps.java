package io.ottla.broker.data.logs;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.job.DiskJobs;
import io.ottla.storage.job.DiskShare;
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

    /** Small files pay together. A large one pays in pieces, or it would stop the disk's other work for seconds. */
    private static final int PAYMENT_BYTES = 32 << 20;

    /** Deletions get at least one of so many parts of the disk's pace, so that they keep up with retention. */
    private static final int PARTS = 2;

    private static final long RETRY_MS = 1_000;

    private final Disk disk;
    private final DiskJobs jobs;
    private final KeeperThread keeper;
    private final Consumer<StorageFailure> failures;
    private final Deque<RunningDeletion> waiting = new ArrayDeque<>();
    private long filesSincePause;
    private long unpaidBytes;
    /** The data folder of the last deleted file. */
    private Path unpaidDir;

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
        if ((!waiting.isEmpty() || yieldMs > 0) && !pauses) {
            pauses = true;
            // Unlike a task for now, a delayed one does not hold up a stop.
            keeper.later(Math.max(1, yieldMs), () -> {
                pauses = false;
                filesSincePause = 0;
                yieldMs = 0;
                pay();
                goOn();
            });
        }
    }

    private void pay() {
        if (unpaidBytes >= PAYMENT_BYTES && isUrgent()) {
            unpaidBytes = 0;
        }
        while (yieldMs == 0 && unpaidBytes >= PAYMENT_BYTES) {
            DiskShare share = jobs.shareOf(unpaidDir);
            unpaidBytes -= PAYMENT_BYTES;
            yieldMs = share.spend(PAYMENT_BYTES / BYTES_PER_PACED_BYTE, PARTS);
        }
    }

    /** All disks share the queue, so any of them can end its pauses. */
    private boolean isUrgent() {
        return waiting.size() >= WAITING_MAX
                || waiting.stream()
                        .map(running -> running.deletion().logDir())
                        .distinct()
                        .anyMatch(jobs::isShortOfRoom);
    }

    private void advance(RunningDeletion running) {
        try {
            if (!running.isDone()) {
                long beganMs = keeper.nowMs();
                long bytes = running.next();
                long files = 1 + bytes / BYTES_PER_FILE;

                filesSincePause += Math.max(files, (keeper.nowMs() - beganMs) * FILES_PER_MS);
                waiting.addFirst(running);
                unpaidDir = running.deletion().logDir();
                unpaidBytes += bytes;
                pay();
            }
        } catch (Shortage shortage) {
            keeper.later(RETRY_MS, () -> add(running.deletion()));
        } catch (StorageFailure failure) {
            failures.accept(failure);
        }
    }
}
