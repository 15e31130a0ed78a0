package io.ottla.storage.log.environment;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.log.CutFile;
import io.ottla.storage.log.PartitionMetadataFile;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.segment.DeletedName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Iterator;

/** Carries out a deletion file by file, so that its thread can do other work in between. For one thread at a time. */
public final class RunningDeletion {
    private final PendingDeletions.Deletion deletion;
    private final Disk disk;

    /** The place in the deletion's list. */
    private int index;

    /** The remaining names in the folder at that place; null unless one is being emptied. */
    private Iterator<String> names;

    private boolean keepsFiles;

    public RunningDeletion(PendingDeletions.Deletion deletion, Disk disk) {
        this.deletion = deletion;
        this.disk = disk;
    }

    public PendingDeletions.Deletion deletion() {
        return deletion;
    }

    public boolean isDone() {
        return index == deletion.files().size();
    }

    /**
     * Deletes one file at most, and returns its bytes.
     *
     * @throws StorageFailure when the disk refuses. After a shortage, begin the deletion again later
     */
    public long next() {
        Path path = deletion.files().get(index);
        try {
            return names == null ? begin(path) : goOnIn(path);
        } catch (IOException refused) {
            throw StorageFailure.of(
                    deletion.logDir(), "deleting " + deletion.files().getLast(), refused);
        }
    }

    private long begin(Path path) throws IOException {
        Disk.Entry entry = disk.stat(path);
        if (entry.kind() == Disk.Kind.FOLDER) {
            forceName(path);
            names = disk.list(path).iterator();
            keepsFiles = false;
        } else {
            DeletedName.delete(disk, path);
            index++;
        }
        return entry.sizeBytes();
    }

    /** Without this, a power failure could undo the folder's rename, and bring back a log that lacks segments. */
    private void forceName(Path folder) throws IOException {
        try {
            disk.forceDirectory(folder.getParent());
        } catch (DiskFullException full) {
            // The deletion goes on, since it frees the space.
        }
    }

    private long goOnIn(Path folder) throws IOException {
        if (!names.hasNext()) {
            end(folder);
            return 0;
        }
        String name = names.next();
        boolean isKept = deletion.keptAs().isPresent() && CutFile.isOfReversal(name);
        keepsFiles |= isKept;
        if (isKept || name.equals(PartitionMetadataFile.NAME)) {
            return 0;
        }
        long sizeBytes = name.contains(".log") ? disk.stat(folder.resolve(name)).sizeBytes() : 0;
        disk.delete(folder.resolve(name));
        return sizeBytes;
    }

    /** Deletes the file with the topic's id last, so that an interrupted deletion can be recognised. */
    private void end(Path folder) throws IOException {
        disk.delete(folder.resolve(PartitionMetadataFile.NAME));
        if (keepsFiles) {
            // No start cleans up under the new name, so the deleted files must not return.
            disk.forceDirectory(folder);
            disk.rename(folder, deletion.keptAs().orElseThrow());
            disk.forceDirectory(folder.getParent());
        } else {
            disk.delete(folder);
        }
        names = null;
        index++;
    }
}
