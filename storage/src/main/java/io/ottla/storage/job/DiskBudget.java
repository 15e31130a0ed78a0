package io.ottla.storage.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The jobs that run on one file system, in the order of their beginnings. Any thread may call it. */
final class DiskBudget {
    /** The jobs together get at least one of so many parts of the disk's pace. */
    private static final int PARTS = 4;

    private final Queue<DiskJob> running = new ConcurrentLinkedQueue<>();
    private final String volume;
    private final DiskShare share;

    DiskBudget(String volume, DiskShare share) {
        this.volume = volume;
        this.share = share;
    }

    String volume() {
        return volume;
    }

    DiskShare share() {
        return share;
    }

    /** Counts a job's step, and returns its pause. */
    long spend(long bytes) {
        return share.spend(bytes, PARTS * Math.max(1, running.size()));
    }

    /** A job enters before it looks at those ahead. So two threads cannot both take the last room. */
    void enter(DiskJob job) {
        running.add(job);
    }

    void leave(DiskJob job) {
        running.remove(job);
    }

    /** The jobs whose reservations bind {@code job}. */
    List<DiskJob> aheadOf(DiskJob job) {
        List<DiskJob> ahead = new ArrayList<>();
        boolean isEarlier = true;
        for (DiskJob other : running) {
            isEarlier &= other != job;
            int order = other.kind().compareTo(job.kind());
            if (order < 0 || (order == 0 && isEarlier)) {
                ahead.add(other);
            }
        }
        return ahead;
    }

    long runningCount(JobKind kind) {
        return running.stream().filter(job -> job.kind() == kind).count();
    }
}
