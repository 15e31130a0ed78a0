package io.ottla.storage.job;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * The background work on one file system. Any thread may call it.
 *
 * @param running the jobs with a reservation, in the order of their beginnings
 */
record DiskBudget(String volume, DiskShare share, Queue<DiskJob> running) {
    /** The jobs together get at least one of so many parts of the disk's pace. */
    private static final int PARTS = 4;

    /** Counts a job's step, and returns its pause. */
    long spend(long bytes) {
        return share.spend(bytes, PARTS * Math.max(1, running.size()));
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
