package io.ottla.storage.log.state;

import io.ottla.storage.disk.FailedSyncMark;
import io.ottla.storage.log.StorageFailure;
import java.io.IOException;

/**
 * Tells if the files of a log can be used. Belongs to the log's thread.
 *
 * <pre>
 *   usable ──a truncation begins──► truncating ──its last step has run──► usable
 *     └──the disk fails───────────────┴──► failed, until the log is opened again
 * </pre>
 */
public final class LogStatus {
    private final LogFolder folder;

    /** Null unless the files lag behind a truncation. */
    private TruncationSteps truncationSteps;

    /** Null unless the log has failed. */
    private StorageFailure failure;

    LogStatus(LogFolder folder) {
        this.folder = folder;
    }

    /** True until the files have followed the last truncation. */
    public boolean isTruncating() {
        return truncationSteps != null;
    }

    /** The steps of the truncation that is under way. Begins a truncation if there is none. */
    public TruncationSteps truncationSteps(long nowMs) {
        if (truncationSteps == null) {
            truncationSteps = new TruncationSteps(this, nowMs);
        }
        truncationSteps.noteTime(nowMs);
        return truncationSteps;
    }

    /** Runs the remaining steps of a truncation on this thread. */
    void runTruncationSteps() throws IOException {
        if (truncationSteps != null) {
            truncationSteps.runAll();
        }
    }

    /** Ends a truncation. If steps remain, the files stay as after a kill. */
    public void dropTruncationSteps() {
        if (truncationSteps != null) {
            truncationSteps.close();
            truncationSteps = null;
        }
    }

    public boolean hasFailed() {
        return failure != null;
    }

    /** Throws the failure that has ended the use of this log, if there was one. */
    public void checkUsable() {
        if (failure != null) {
            throw failure;
        }
    }

    /** Ends the use of this log. Returns the exception to throw. */
    StorageFailure fail(String doing, IOException cause) {
        FailedSyncMark.setAfter(cause, folder.disk(), folder.logDir());
        failure = new StorageFailure(folder.logDir(), doing + " " + folder.partition(), cause);
        return failure;
    }
}
