package io.ottla.storage.job;

import io.ottla.storage.TopicPartition;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One piece of background work on a log. Its owner asks {@link #mayRun} before each step, and reports the step with
 * {@link #done}. One thread at a time owns it, and passes the times of one steady clock. Others only read it.
 *
 * <pre>
 *   waiting ──mayRun: the rest of the job fits────────────► running, with a reservation
 *   running ──mayRun: it no longer fits, or has stalled───► waiting
 *   running ──waitFor─────────────────────────────────────► waiting
 * </pre>
 */
public final class DiskJob {
    /** The reason to wait while other jobs of the same kind run. */
    public static final String ITS_TURN = "its turn";

    /** A job without progress for so long loses its reservation, but may go on trying. */
    private static final long STALL_MS = 30_000;

    /** After a break, a job may do without a pause what its rate allows in this time. */
    private static final long CATCH_UP_MS = 100;

    private static final long NEVER = Long.MAX_VALUE;

    private final DiskJobs jobs;
    private final DiskBudget budget;
    private final JobKind kind;
    private final TopicPartition partition;
    private final Path logDir;

    private final AtomicLong doneBytes = new AtomicLong();

    private volatile long roomBytes;
    private volatile long totalBytes;
    private volatile String waitsFor = ITS_TURN;
    private long stallsAtMs = NEVER;
    /** The bytes by which the job was ahead of its rate at {@link #pacedMs}. */
    private double aheadBytes;

    /** The end of the pause that the disk's share has asked for. */
    private long yieldsUntilMs = Long.MIN_VALUE;

    private long pacedMs = NEVER;
    private boolean isRunning;
    private boolean isClosed;

    DiskJob(DiskJobs jobs, DiskBudget budget, JobKind kind, TopicPartition partition, Path logDir) {
        this.jobs = jobs;
        this.budget = budget;
        this.kind = kind;
        this.partition = partition;
        this.logDir = logDir;
    }

    /**
     * Sets or corrects the size of the whole job, including the part that is done.
     *
     * @param roomBytes the room that its new files take. Each byte that is done counts as written
     */
    public void needs(long roomBytes, long totalBytes) {
        this.roomBytes = roomBytes;
        this.totalBytes = totalBytes;
    }

    /** Reserves memory, and room for the rest of the job. After false, the job holds nothing; ask again later. */
    public boolean mayRun(long steadyMs) {
        if (isClosed) {
            return false;
        }
        if (!isRunning) {
            isRunning = true;
            // A job enters before it looks at those ahead. So two threads cannot both take the last room.
            budget.running().add(this);
        }
        Optional<String> lack = lack();
        if (lack.isPresent()) {
            waitFor(lack.get());
        } else if (steadyMs >= stallsAtMs) {
            release("its next records");
        } else {
            stallsAtMs = stallsAtMs == NEVER ? steadyMs + STALL_MS : stallsAtMs;
            waitsFor = "";
        }
        return lack.isEmpty();
    }

    private Optional<String> lack() {
        List<DiskJob> ahead = budget.aheadOf(this);
        if (ahead.stream().filter(other -> other.kind == kind).count() >= kind.runningMax()) {
            return Optional.of(ITS_TURN);
        }
        // A compaction learns only by trying how little remains of a segment.
        long neededBytes = kind == JobKind.COMPACTION ? 1 : reservedBytes();
        if (neededBytes == 0) {
            return Optional.empty();
        }
        long freeBytes = jobs.freeBytes(kind, logDir);
        if (neededBytes > freeBytes) {
            return Optional.of(Math.ceilDiv(neededBytes - freeBytes, 1 << 20) + " MiB more room");
        }
        return neededBytes <= freeBytes - reservedBy(ahead)
                ? Optional.empty()
                : ahead.stream()
                        .max(Comparator.comparingLong(DiskJob::reservedBytes))
                        .map(other -> "room that a " + other.kind.word() + " has reserved");
    }

    /** The room that the job may take now. */
    public long availableBytes() {
        long reservedBytes = reservedBy(budget.aheadOf(this));
        return jobs.freeBytes(kind, logDir) - reservedBytes;
    }

    private static long reservedBy(List<DiskJob> ahead) {
        return ahead.stream().mapToLong(DiskJob::reservedBytes).sum();
    }

    /** The room that the job has or waits for on a disk. */
    long wantedBytesOn(DiskBudget disk) {
        return disk == budget ? reservedBytes() : 0;
    }

    /** A compaction needs its room again for each segment. */
    private long reservedBytes() {
        return kind == JobKind.COMPACTION ? roomBytes : Math.max(0, roomBytes - doneBytes.get());
    }

    /** Counts a step. Returns the pause before the next one, in milliseconds. */
    public long done(long bytes, long steadyMs) {
        doneBytes.addAndGet(bytes);
        pace(bytes, steadyMs);
        yieldsUntilMs = steadyMs + budget.spend(bytes);
        stallsAtMs = bytes > 0 ? steadyMs + STALL_MS : stallsAtMs;
        return pauseMs(steadyMs);
    }

    /** The rest of the pause. It follows a throttle that has changed meanwhile. */
    public long pauseMs(long steadyMs) {
        long pauseMs = Math.max(pace(0, steadyMs), Math.max(yieldsUntilMs, steadyMs) - steadyMs);
        stallsAtMs = pauseMs > 0 ? steadyMs + pauseMs + STALL_MS : stallsAtMs;
        return pauseMs;
    }

    private long pace(long bytes, long steadyMs) {
        double bytesPerMs = bytesPerSecond() / 1_000;
        long passedMs = pacedMs == NEVER ? 0 : steadyMs - pacedMs;
        pacedMs = steadyMs;
        aheadBytes = Math.max(aheadBytes - bytesPerMs * passedMs, -bytesPerMs * CATCH_UP_MS) + bytes;
        return (long) Math.max(0, aheadBytes / bytesPerMs);
    }

    /** Sets the progress, where it is not the sum of the steps. */
    public void reached(long bytes) {
        if (doneBytes.getAndSet(bytes) != bytes) {
            stallsAtMs = NEVER;
        }
    }

    /** Keeps the reservation through a step that writes nothing. */
    public void renew() {
        stallsAtMs = NEVER;
    }

    /** The job's part of the throttle of its kind. */
    public double bytesPerSecond() {
        return jobs.bytesPerSecondOf(this);
    }

    /**
     * Gives the reservation back until the next {@link #mayRun}.
     *
     * @param reason completes "waits for", such as "a leader"
     */
    public void waitFor(String reason) {
        release(reason);
        stallsAtMs = NEVER;
    }

    private void release(String reason) {
        waitsFor = reason;
        if (isRunning) {
            isRunning = false;
            budget.running().remove(this);
        }
    }

    /** Ends the job, done or not. Further calls do nothing. */
    public void close() {
        isClosed = true;
        jobs.closed(this);
        release("");
    }

    JobKind kind() {
        return kind;
    }

    JobReport report() {
        long done = doneBytes.get();
        return new JobReport(kind, partition, done, Math.max(done, totalBytes), waitsFor);
    }
}
