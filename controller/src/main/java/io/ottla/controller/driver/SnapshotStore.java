package io.ottla.controller.driver;

import io.ottla.controller.ControllerSettings;
import io.ottla.controller.image.OffsetAndEpoch;
import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps track of the snapshots in the metadata log's folder, and deletes old ones. Owned by the controller's thread.
 */
final class SnapshotStore {
    private static final Logger LOG = LoggerFactory.getLogger(SnapshotStore.class);
    static final String DAMAGED_SUFFIX = ".damaged";

    private final Disk disk;
    private final MetadataFolder folder;
    private final TreeMap<OffsetAndEpoch, File> snapshots = new TreeMap<>();
    private final List<OffsetAndEpoch> damaged = new ArrayList<>();

    /** Old snapshots whose files are still there, since the disk refused to delete them. */
    private final SortedSet<OffsetAndEpoch> undeleted = new TreeSet<>();

    private record File(long sizeBytes, long writtenMs) {}

    private SnapshotStore(Disk disk, MetadataFolder folder) {
        this.disk = disk;
        this.folder = folder;
    }

    /** Lists the existing snapshots, and deletes unfinished ones. */
    static SnapshotStore open(Disk disk, MetadataFolder folder) throws IOException {
        SnapshotStore store = new SnapshotStore(disk, folder);
        for (String name : disk.list(folder.log())) {
            Optional<OffsetAndEpoch> id = MetadataFolder.snapshotOf(name);
            if (id.isPresent()) {
                Disk.Entry entry = disk.stat(folder.snapshot(id.get()));
                store.add(id.get(), entry.sizeBytes(), entry.modifiedMs());
            } else if (name.endsWith(MetadataFolder.UNFINISHED_SUFFIX)) {
                disk.delete(folder.log().resolve(name));
            }
        }
        return store;
    }

    /** The snapshot with the highest offset; empty when there is none. */
    Optional<OffsetAndEpoch> latest() {
        return snapshots.isEmpty() ? Optional.empty() : Optional.of(snapshots.lastKey());
    }

    /** Skips the latest snapshot, which is damaged, so that {@link #latest} returns the one before. */
    void skipLatest() {
        damaged.add(snapshots.pollLastEntry().getKey());
    }

    /** Renames the damaged snapshots, after the start has succeeded without them. */
    void renameDamaged() throws IOException {
        for (OffsetAndEpoch id : damaged) {
            Path file = folder.snapshot(id);
            Path renamed = file.resolveSibling(file.getFileName() + DAMAGED_SUFFIX);
            disk.rename(file, renamed);
            LOG.warn(
                    "{} was damaged and is now named {}. No metadata is lost, since the log has all of its records",
                    file,
                    renamed);
        }
        damaged.clear();
    }

    boolean has(OffsetAndEpoch id) {
        return snapshots.containsKey(id);
    }

    void add(OffsetAndEpoch id, long sizeBytes, long writtenMs) {
        snapshots.put(id, new File(sizeBytes, writtenMs));
    }

    /**
     * Deletes the oldest snapshots while they are too old, or while log and snapshots together are too large. The
     * latest one always stays. Files that cannot be deleted are tried again at the next call. Returns the offset up to
     * which the log is no longer needed; empty if all snapshots stay.
     *
     * @param logBytes the size of the log
     */
    OptionalLong clean(ControllerSettings.Log settings, long logBytes, long nowMs) {
        OptionalLong logStart = OptionalLong.empty();
        while (snapshots.size() > 1 && (isOld(settings, nowMs) || isLarge(settings, logBytes))) {
            undeleted.add(snapshots.pollFirstEntry().getKey());
            logStart = OptionalLong.of(snapshots.firstKey().offset());
        }
        undeleted.removeIf(this::isDeleted);
        return logStart;
    }

    private boolean isDeleted(OffsetAndEpoch id) {
        Path file = folder.snapshot(id);
        try {
            disk.delete(file);
            return true;
        } catch (IOException refused) {
            LOG.warn("Cannot delete the old metadata snapshot {} until the next snapshot is written", file, refused);
            return false;
        }
    }

    /** The first snapshot is at least as old as each other one, even if the clock was ahead when it was written. */
    private boolean isOld(ControllerSettings.Log settings, long nowMs) {
        return settings.retentionMs() >= 0
                && snapshots.values().stream().anyMatch(file -> nowMs - file.writtenMs() > settings.retentionMs());
    }

    private boolean isLarge(ControllerSettings.Log settings, long logBytes) {
        long snapshotBytes =
                snapshots.values().stream().mapToLong(File::sizeBytes).sum();
        return settings.retentionBytes() >= 0 && logBytes + snapshotBytes > settings.retentionBytes();
    }
}
