package io.ottla.storage.log.flush;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.FailedSyncMark;
import io.ottla.storage.disk.Fsync;
import io.ottla.storage.disk.ShortageException;
import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.journal.Journal;
import io.ottla.storage.journal.JournalEntry;
import io.ottla.storage.log.LeaderEpochCheckpoint;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.log.state.Unflushed;
import io.ottla.storage.segment.PinnedFile;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Forces a log to disk up to an offset. The log's owner creates the task, any thread may {@link #run} it, and the owner
 * then calls {@link LogFlushes#complete}. A log has only one flush at a time.
 *
 * <p>A flush of nothing but new records {@linkplain #fitsJournal may go to the journal} instead of being run.
 */
public final class FlushTask {
    private final Disk disk;
    private final Unflushed.Changes changes;
    private final List<PinnedFile> files;
    private final long upToOffset;
    /** The number of truncations before this flush. If the log is truncated later, the flush does not count. */
    private final long generation;

    private Optional<JournaledEnd.Change> marks = Optional.empty();
    private Optional<JournalEntry> entry = Optional.empty();
    private Journal journal;
    private boolean lacksMark;
    private boolean done;
    private boolean hasMissedFile;
    private ShortageException postponed;

    FlushTask(Disk disk, Unflushed.Changes changes, List<PinnedFile> files, long upToOffset, long generation) {
        this.disk = disk;
        this.changes = changes;
        this.files = List.copyOf(files);
        this.upToOffset = upToOffset;
        this.generation = generation;
    }

    /** Lets the flush keep the log's marks up to date, or use them. */
    void useJournal(JournaledEnd end, boolean isAwaited) {
        journal = end.journal();
        marks = end.begin(isAwaited);
        if (changes.isEmpty() && files.size() == 1) {
            entry = end.entry();
        }
    }

    /** Tells the log's end what has become of its marks. */
    void reportTo(JournaledEnd end) {
        if (done) {
            end.complete(marks, !lacksMark);
        }
    }

    /** True if the caller may submit the {@link #entry} to the {@link #journal}, and then call {@link #endInJournal}. */
    public boolean fitsJournal() {
        return entry.isPresent();
    }

    public Journal journal() {
        return journal;
    }

    public JournalEntry entry() {
        return entry.orElseThrow();
    }

    /** Takes the place of {@link #run}, once the journal has answered. */
    public void endInJournal(boolean isDurable) {
        done = isDurable;
        files.forEach(PinnedFile::unpin);
    }

    /** Records below this offset are on disk once this has run. */
    public long upToOffset() {
        return upToOffset;
    }

    /**
     * Forces the files, and waits for the disk. A log that was deleted meanwhile is no error. If the disk is full or
     * too many files are open, the task {@link #isPostponed is postponed}. The next flush then does the rest.
     *
     * @throws StorageFailure when the disk refuses
     */
    public void run() {
        try {
            forceRecords();
            for (Path file : changes.smallFiles()) {
                Fsync.ifPresent(disk, file);
            }
            lacksMark = marks.isPresent() && !marks.get().apply(disk);
            if (changes.epochs().isPresent()) {
                writeEpochs(changes.epochs().get());
            } else if (changes.hasNames() || marks.isPresent()) {
                disk.forceDirectory(changes.folder());
            }
            if (changes.hasFolder()) {
                disk.forceDirectory(changes.logDir());
            }
            done = postponed == null;
        } catch (NoSuchFileException deletedMeanwhile) {
            hasMissedFile = true;
        } catch (ShortageException shortage) {
            postponed = shortage;
        } catch (IOException refused) {
            throw new StorageFailure(
                    changes.logDir(), "flushing " + changes.folder().getFileName(), refused);
        } finally {
            files.forEach(PinnedFile::unpin);
        }
    }

    /**
     * Writes {@code leader-epoch-checkpoint}, and forces the entries of the partition's folder. If the disk has no room
     * for the file, the entries are forced all the same.
     */
    private void writeEpochs(List<EpochEntry> epochs) throws IOException {
        try {
            Path file = changes.folder().resolve(LeaderEpochCheckpoint.FILE_NAME);
            AtomicFile.replace(disk, file, LeaderEpochCheckpoint.encode(epochs));
        } catch (DiskFullException full) {
            postponed = full;
            disk.forceDirectory(changes.folder());
        }
    }

    /**
     * Any error here is final. After a failed fsync, the kernel may drop the data and report success at the next try.
     */
    private void forceRecords() {
        try {
            for (PinnedFile file : files) {
                file.force();
            }
        } catch (IOException refused) {
            if (journal != null) {
                // It may now have the only copy of acknowledged records.
                throw journal.fail(refused);
            }
            FailedSyncMark.set(disk, changes.logDir());
            throw new StorageFailure(
                    changes.logDir(), "flushing " + changes.folder().getFileName(), refused);
        }
    }

    long generation() {
        return generation;
    }

    boolean isDone() {
        return done;
    }

    /** True if the flush is incomplete because of a shortage and has to be repeated later. */
    public boolean isPostponed() {
        return postponed != null;
    }

    /** True if the flush is incomplete because a file or the folder of the log was gone. */
    public boolean hasMissedFile() {
        return hasMissedFile;
    }

    /** The shortage; null when there was none. */
    public ShortageException postponedFor() {
        return postponed;
    }

    Unflushed.Changes changes() {
        return changes;
    }
}
