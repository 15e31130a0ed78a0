package io.ottla.storage.log;

import java.io.IOException;
import java.util.Optional;

/**
 * Lets another thread write the staged batches of a log on a slow disk. They stay staged until {@link #advance} finds
 * their write ended. Any step that needs them in the file, such as {@link PartitionLog#write}, waits for that write.
 * Used by the log's owner.
 */
public final class BackgroundWrites {
    private final LogState log;
    private final LogAppender appender;

    BackgroundWrites(LogState log, LogAppender appender) {
        this.log = log;
        this.appender = appender;
    }

    /** True from the beginning of a write until its batches count as written. */
    public boolean isUnderWay() {
        return appender.background() != null;
    }

    /** True if a staged batch lies in its sender's buffer, which must stay unchanged. */
    public boolean borrowsBuffers() {
        return appender.staged().borrowsBuffers();
    }

    public long stagedBytes() {
        return appender.staged().bytes();
    }

    /**
     * Copies the staged batches, and moves the log's end past a write that has ended.
     *
     * @return false if the caller must call {@link PartitionLog#write} now, which handles the disk's error
     */
    public boolean advance() {
        appender.staged().copyBorrowed();
        BackgroundWrite write = appender.background();
        if (write == null || !write.hasEnded()) {
            return true;
        }
        try {
            appender.awaitBackground();
            return true;
        } catch (IOException refused) {
            write.fail(refused);
            return false;
        }
    }

    /**
     * Begins a write of all staged batches, after {@link #advance}. None may be under way. Empty if the caller must call
     * {@link PartitionLog#write} instead, which handles the disk's error.
     */
    public Optional<BackgroundWrite> begin() {
        log.checkUsable();
        try {
            log.ownFiles.afterChange();
            log.ownFiles.markStart();
            return Optional.of(appender.beginBackground());
        } catch (IOException refused) {
            return Optional.empty();
        }
    }
}
