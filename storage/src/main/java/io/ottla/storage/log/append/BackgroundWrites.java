package io.ottla.storage.log.append;

import io.ottla.storage.log.state.LogStatus;
import io.ottla.storage.log.state.MarkFiles;
import io.ottla.storage.segment.BackgroundWrite;
import java.io.IOException;
import java.util.Optional;

/**
 * Lets another thread write the staged batches of a log on a slow disk, with their index entries and the rolls between
 * them. They stay staged until {@link #advance}. Any step that needs them in the file, such as {@code
 * PartitionLog.write}, waits for that thread. Used by the log's owner.
 */
public final class BackgroundWrites {
    private final LogStatus status;
    private final MarkFiles markFiles;
    private final LogWriter writer;

    public BackgroundWrites(LogStatus status, MarkFiles markFiles, LogWriter writer) {
        this.status = status;
        this.markFiles = markFiles;
        this.writer = writer;
    }

    /** Lets markers and rolls wait with the batches, until the log's owner next writes them itself. */
    public void expect() {
        writer.defer();
    }

    /** True from the beginning of a write until the log has taken note of it. */
    public boolean isUnderWay() {
        return writer.background() != null;
    }

    public Optional<BackgroundWrite> underWay() {
        return Optional.ofNullable(writer.background());
    }

    /** True if the write that is under way starts a new segment, and appends nothing. */
    public boolean isRolling() {
        return writer.isRollNext();
    }

    /** True if a roll is due whose snapshot takes long on any disk. */
    public boolean awaitsLongRoll() {
        return writer.awaitsLongRoll();
    }

    /** True if a staged batch lies in its sender's buffer, which must stay unchanged. */
    public boolean borrowsBuffers() {
        return writer.staged().borrowsBuffers();
    }

    /** Copies the staged batches, so that their senders may reuse their buffers. */
    public void copyBorrowed() {
        writer.staged().copyBorrowed();
    }

    public long stagedBytes() {
        return writer.unwrittenBytes();
    }

    /**
     * Waits for the write that is under way, if there is one, and moves the log's end past its batches.
     *
     * @return false if the caller must call {@code PartitionLog.write} now, which handles the disk's error
     */
    public boolean advance() {
        if (!isUnderWay()) {
            return true;
        }
        try {
            writer.awaitBackground();
            return true;
        } catch (IOException refused) {
            writer.background().fail(refused);
            return false;
        }
    }

    /**
     * Begins the next write, after {@link #copyBorrowed} and {@link #advance}. Empty if the caller must call {@code
     * PartitionLog.write} instead, which handles the disk's error.
     */
    public Optional<BackgroundWrite> begin() {
        status.checkUsable();
        try {
            markFiles.markStart();
            return Optional.of(writer.beginBackground());
        } catch (IOException refused) {
            return Optional.empty();
        }
    }
}
