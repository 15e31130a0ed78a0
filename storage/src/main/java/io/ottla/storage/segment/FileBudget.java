package io.ottla.storage.segment;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * The files that the logs of one thread may have open, together with those that only a response, a flush or a cache
 * still keeps open. The {@link FilePool} can close any file that is not {@linkplain PinnedFile#pin pinned}. So the budget
 * holds as long as readers ask before they pin a file. Any thread may use it.
 *
 * <p>A response pins its files until the client has read it, which may take minutes. So readers get less as they pin more
 * files, and followers come before clients:
 *
 * <pre>
 *   readers pin     records in a client's response    in a follower's response
 *   below 1/2       of all partitions                 of all partitions
 *   below 3/4       of one partition                  of all partitions
 *   below 7/8       of one partition                  of one partition
 *   more            none                              of one partition
 * </pre>
 */
public final class FileBudget {
    private static final int EIGHTHS = 8;
    private static final int SHORT_EIGHTHS = 3;

    private final int filesMax;
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicInteger read = new AtomicInteger();

    /** A response's wish for one more file. The first file of a follower's response is always granted. */
    public enum Claim {
        MORE_FOR_CLIENT(4),
        MORE_FOR_FOLLOWER(6),
        FIRST_FOR_CLIENT(7);

        private final int eighths;

        Claim(int eighths) {
            this.eighths = eighths;
        }
    }

    public FileBudget(int filesMax) {
        this.filesMax = filesMax;
    }

    public int filesMax() {
        return filesMax;
    }

    public boolean grants(Claim claim) {
        return isBelow(claim.eighths);
    }

    /**
     * True if readers pin so many files that responses to clients shrink. Unread ones alone stay just below one half,
     * since sockets take their first partitions at once.
     */
    public boolean isShort() {
        return !isBelow(SHORT_EIGHTHS);
    }

    private boolean isBelow(int eighths) {
        return (long) read.get() * EIGHTHS < (long) filesMax * eighths;
    }

    /** True while so few files are open that a file may take a second descriptor. */
    boolean hasSpareFiles() {
        return open.get() < filesMax / 2;
    }

    boolean isSpent() {
        return open.get() >= filesMax;
    }

    boolean isExceeded() {
        return open.get() > filesMax;
    }

    void countOpen(int change) {
        open.addAndGet(change);
    }

    void countRead(int change) {
        read.addAndGet(change);
    }
}
