package io.ottla.storage.job;

import java.util.Locale;

/** The kinds of background work, in the order in which they get room. */
public enum JobKind {
    /** Replaces a damaged range. It comes first, since a damaged log is compacted only on a full disk. */
    REPAIR(4),
    /** Its memory follows the {@code log.cleaner} settings, which also limit how many run. */
    COMPACTION(Integer.MAX_VALUE),
    /** Rebuilds a log, one segment at a time. */
    COPY(16),
    /** Copies a log to another data folder. The job belongs to the target. */
    MOVE(8),
    /** Reads a log before a reassignment removes other replicas. */
    CHECK(8),
    SCRUB(1);

    private final int runningMax;

    JobKind(int runningMax) {
        this.runningMax = runningMax;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The kind's share of a disk's memory. Each running job holds one piece of about 1 MiB. */
    int runningMax() {
        return runningMax;
    }

    /** True if the job may use the disk's reserve, since a full disk may depend on it to get room. */
    boolean mayUseReserve() {
        return this == REPAIR || this == COMPACTION || this == COPY;
    }
}
