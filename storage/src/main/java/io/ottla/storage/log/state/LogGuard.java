package io.ottla.storage.log.state;

import io.ottla.storage.disk.OutOfFilesException;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.log.MissingSegmentFile;
import io.ottla.storage.log.PartitionMetadataFile;
import io.ottla.storage.log.Shortage;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.segment.BackgroundWrite;
import io.ottla.storage.segment.Damage;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Runs the disk operations of one {@code PartitionLog}, and reacts to their errors. Each operation is a {@link Step}.
 * After a shortage of space or of open files, most steps are undone or can be repeated. Any other error is lasting, and
 * so is a shortage in a step that can be neither undone nor repeated. After a lasting error, the log is not used again,
 * and every later step throws the same failure. Owned by the log's thread.
 *
 * <pre>
 *   good ──shortage in an append──► unsettled ──the files are restored──► good
 *     └──lasting error────────────────┴──► failed
 * </pre>
 */
public final class LogGuard {
    private final LogState log;
    private final LogStatus status;
    private final LogOffsets offsets;
    private final Staging staging;
    private final Undo undo;
    /** True if the files may contain parts of a failed append. */
    private boolean unsettled;
    /**
     * The first unstable offset when the append failed. Used until the files are restored, because the producer state
     * may be incomplete until then.
     */
    private OptionalLong unstableBefore = OptionalLong.empty();

    public LogGuard(LogState log, Staging staging, Undo undo) {
        this.log = log;
        this.status = log.status();
        this.offsets = log.offsets();
        this.staging = staging;
        this.undo = undo;
    }

    /** The batches that are not written yet. */
    public interface Staging {
        /** The time at which a batch was last staged. */
        long lastStagedMs();

        /** Drops the staged batches. If they were not written, {@link #restartAt} must follow before the next batch. */
        void discard();

        /** Lets the next batch begin at {@code endOffset}. Called after {@link #discard} or a truncation. */
        void restartAt(long endOffset);
    }

    /** Restores the files after a failed append. */
    public interface Undo {
        /** Removes what a failed write has left in the files. Rebuilds the producer state without the unwritten batches. */
        void takeBackUnwritten(long nowMs) throws IOException;
    }

    /** A step that uses the disk. */
    @FunctionalInterface
    public interface Step<T> {
        T run() throws IOException;
    }

    /** A step without a result. */
    @FunctionalInterface
    public interface Change {
        void run() throws IOException;
    }

    /**
     * Prepares a step, and first waits for the rest of a truncation. Throws if the log has failed, or if its files cannot
     * be restored yet.
     */
    public void begin(String doing) {
        status.checkUsable();
        if (status.isTruncating()) {
            resumeTruncation(() -> {
                status.runTruncationSteps();
                return null;
            });
        }
        try {
            settle();
        } catch (ShortageException still) {
            throw shortage(doing, still);
        } catch (IOException lost) {
            throw status.fail("undoing a failed write to", lost);
        }
    }

    /** Runs the {@link TruncationSteps} up to their next fsync, and returns that fsync. Empty if no step is left. */
    public Optional<BackgroundWrite> advanceTruncation(long nowMs) {
        status.checkUsable();
        return status.isTruncating() ? resumeTruncation(status.truncationSteps(nowMs)::advance) : Optional.empty();
    }

    /** Runs all {@link TruncationSteps} on this thread. Any error, even a shortage, ends the use of the log. */
    public void completeTruncation() {
        runBeside("truncating", () -> {
            status.runTruncationSteps();
            return null;
        });
    }

    /** The steps wait while no file can be opened, since a change that fails halfway ends the use of the log. */
    private <T> T resumeTruncation(Step<T> steps) {
        try {
            if (!log.environment().files().canOpen(log.folder().resolve(PartitionMetadataFile.NAME))) {
                throw new OutOfFilesException(log.folder().path(), null);
            }
            return steps.run();
        } catch (ShortageException passing) {
            throw shortage("truncating", passing);
        } catch (IOException refused) {
            throw giveUp("truncating", refused);
        }
    }

    /** Runs a step that can be neither repeated nor undone. Any error in the step, even a shortage, ends the use of the log. */
    public <T> T run(String doing, Step<T> step) {
        begin(doing);
        return runBeside(doing, step);
    }

    /**
     * Runs a step that does not touch the log's end. It need not wait until the files are restored. Any error, even a
     * shortage, ends the use of the log.
     */
    public <T> T runBeside(String doing, Step<T> step) {
        status.checkUsable();
        try {
            return step.run();
        } catch (IOException refused) {
            throw giveUp(doing, refused);
        }
    }

    /** Runs a step that removes all records, and drops the staged ones. Any error ends the use of the log. */
    public void restart(Change removal) {
        run("truncating", () -> {
            staging.discard();
            removal.run();
            staging.restartAt(offsets.logEndOffset());
            return null;
        });
    }

    /** Runs a step that can simply be repeated after a shortage, or after the repair of a {@link MissingSegmentFile}. */
    public <T> T runRepeatable(String doing, Step<T> step) {
        begin(doing);
        return repeatable(doing, step);
    }

    /** Like {@link #runRepeatable}, for a step that only reads records. The step need not wait for a truncation. */
    public <T> T read(Step<T> step) {
        if (!status.isTruncating()) {
            return runRepeatable("reading", step);
        }
        status.checkUsable();
        return repeatable("reading", step);
    }

    private <T> T repeatable(String doing, Step<T> step) {
        try {
            return step.run();
        } catch (ShortageException shortage) {
            if (shortage instanceof OutOfFilesException) {
                log.environment().files().closeAll();
            }
            throw shortage(doing, shortage);
        } catch (NoSuchFileException missing) {
            Damage damage =
                    Damage.ofMissingFile(missing).filter(this::isRepairable).orElseThrow(() -> giveUp(doing, missing));
            throw new MissingSegmentFile(
                    log.folder().logDir(), doing + " " + log.folder().partition(), missing, damage);
        } catch (IOException refused) {
            throw giveUp(doing, refused);
        }
    }

    /** A repair replaces only a segment that is closed and flushed, and a flush needs all of the segment's files. */
    private boolean isRepairable(Damage damage) {
        int index = log.segments().floor(damage.fromOffset());
        return log.health().isRepairable()
                && index < log.segments().count() - 1
                && offsets.endOfSegment(index) <= offsets.recoveryPoint();
    }

    /** Like {@link #runRepeatable}, for a step without a result. */
    public void change(String doing, Change change) {
        runRepeatable(doing, () -> {
            change.run();
            return null;
        });
    }

    /** Runs a step that may append. If it fails with a shortage, its changes are undone. */
    public <T> T runOrTakeBack(String doing, Step<T> step) {
        begin(doing);
        try {
            return step.run();
        } catch (IOException refused) {
            throw takeBack(doing, refused);
        }
    }

    /** Undoes a failed append; returns the exception to throw. */
    public StorageFailure takeBack(String doing, IOException refused) {
        if (!(refused instanceof ShortageException shortage)) {
            return giveUp(doing, refused);
        }
        staging.discard();
        // The undoing may have to wait. Meanwhile, a mirror or a restore must not take the dropped batches for staged.
        staging.restartAt(offsets.logEndOffset());
        log.folder().noteShortage(shortage, staging.lastStagedMs());
        unstableBefore = log.producers().firstUnstableOffset();
        unsettled = true;
        try {
            settle();
        } catch (ShortageException still) {
            // The next step tries again.
            refused.addSuppressed(still);
        } catch (IOException lost) {
            lost.addSuppressed(refused);
            return status.fail("undoing a failed write to", lost);
        }
        return shortage(doing, shortage);
    }

    /** Clients that read only committed records get the records below this offset. */
    public long lastStableOffset() {
        OptionalLong unstable = unsettled ? unstableBefore : log.producers().firstUnstableOffset();
        return Math.clamp(unstable.orElse(offsets.highWatermark()), offsets.logStartOffset(), offsets.highWatermark());
    }

    private void settle() throws IOException {
        if (unsettled) {
            undo.takeBackUnwritten(staging.lastStagedMs());
            staging.restartAt(offsets.logEndOffset());
            unsettled = false;
        }
    }

    private StorageFailure giveUp(String doing, IOException refused) {
        staging.discard();
        return status.fail(doing, refused);
    }

    private Shortage shortage(String doing, ShortageException cause) {
        return new Shortage(log.folder().logDir(), doing + " " + log.folder().partition(), cause);
    }
}
