package io.ottla.storage.log.state;

import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.log.PartitionMetadataFile;
import io.ottla.storage.segment.SegmentFileName;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The changes of a log that a power failure could still undo, apart from its records: new or renamed files, and the
 * contents of small files. For example, a roll creates a segment and writes a producer snapshot. The next flush {@link
 * #take}s the changes and forces them to disk. Belongs to the log's thread.
 */
public final class Unflushed {
    private final LogFolder folder;
    private final LogEpochs epochs;

    /** New producer snapshots, and the files of a postponed flush. All idle logs share one empty list. */
    private List<Path> smallFiles = List.of();

    private boolean hasNames;
    private boolean hasFolder;
    private boolean hasSegmentList;
    private boolean hasTopicId;

    /** No flush resets this flag. */
    private boolean needsCleanClose;

    /**
     * The changes that one flush forces to disk.
     *
     * @param hasNames whether files of the partition's folder were created, renamed or deleted
     * @param hasFolder whether to force the entry of the partition's folder in its log directory
     * @param epochs the new content of {@code leader-epoch-checkpoint}; empty when it has not changed
     * @param smallFiles producer snapshots, the list of segments and {@code partition.metadata}
     */
    public record Changes(
            Path logDir,
            Path folder,
            boolean hasNames,
            boolean hasFolder,
            Optional<List<EpochEntry>> epochs,
            List<Path> smallFiles) {
        public boolean isEmpty() {
            return !hasNames && !hasFolder && epochs.isEmpty() && smallFiles.isEmpty();
        }
    }

    /** Unless the log was closed cleanly and recovery has changed nothing, none of its files is known to be on disk. */
    Unflushed(LogFolder folder, LogEpochs epochs, RecoveredFiles found) {
        boolean hasChanged = !found.unchanged();
        this.folder = folder;
        this.epochs = epochs;
        this.hasNames = hasChanged;
        this.hasFolder = hasChanged;
        this.hasSegmentList = hasChanged && found.list().isPresent();
        this.hasTopicId = hasChanged;
        this.needsCleanClose = hasChanged;
    }

    /** True if the log has changed since its last clean close. The close of an unchanged log writes nothing. */
    public boolean needsCleanClose() {
        return needsCleanClose;
    }

    /** Notes a change of the log's records or epochs. */
    public void noteLogChanged() {
        needsCleanClose = true;
    }

    /** Notes that a file of the partition's folder was created, renamed or deleted. */
    public void noteNamesChanged() {
        hasNames = true;
        needsCleanClose = true;
    }

    /** Notes that a producer snapshot was written. */
    public void noteSnapshot(Path snapshot) {
        addFiles(List.of(snapshot));
    }

    void noteSegmentListChanged() {
        hasSegmentList = true;
    }

    /** Notes that the log's owner forces the entry of the partition's folder, together with those of other logs. */
    public void leaveFolderToOwner() {
        hasFolder = false;
    }

    /** Hands all changes to a flush that begins. */
    public Changes take() {
        List<Path> files = new ArrayList<>(smallFiles);
        if (hasSegmentList) {
            files.add(folder.resolve(SegmentFileName.LIST));
        }
        if (hasTopicId) {
            files.add(folder.resolve(PartitionMetadataFile.NAME));
        }
        Changes changes = new Changes(
                folder.logDir(), folder.path(), hasNames, hasFolder, epochs.takeUnwritten(), List.copyOf(files));
        smallFiles = List.of();
        hasNames = false;
        hasFolder = false;
        hasSegmentList = false;
        hasTopicId = false;
        return changes;
    }

    /** Leaves the changes of a postponed flush to the next flush. */
    public void putBack(Changes changes) {
        hasNames |= changes.hasNames();
        hasFolder |= changes.hasFolder();
        if (changes.epochs().isPresent()) {
            epochs.noteUnwritten();
        }
        addFiles(changes.smallFiles());
    }

    private void addFiles(List<Path> files) {
        if (smallFiles.isEmpty()) {
            smallFiles = new ArrayList<>();
        }
        smallFiles.addAll(files);
    }
}
