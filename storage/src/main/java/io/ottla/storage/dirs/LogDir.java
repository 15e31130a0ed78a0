package io.ottla.storage.dirs;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.FailedSyncMark;
import io.ottla.storage.log.SpaceReserve;
import io.ottla.storage.log.StorageFailure;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One data folder in use. It has no state that changes, so any thread may call it; only one thread at a time may write
 * the same checkpoint.
 */
public final class LogDir {
    private static final Logger LOG = LoggerFactory.getLogger(LogDir.class);

    private final Disk disk;
    private final Path path;
    private final Uuid id;
    private final Optional<CleanShutdownMarker> marker;
    private final SpaceReserve reserve;
    private final boolean hadFailedSync;

    LogDir(Disk disk, Path path, Uuid id, Optional<CleanShutdownMarker> marker, SpaceReserve reserve) {
        this.disk = disk;
        this.path = path;
        this.id = id;
        this.marker = marker;
        this.reserve = reserve;
        this.hadFailedSync = FailedSyncMark.isSet(disk, path);
    }

    public Path path() {
        return path;
    }

    /** The folder's id ({@code directory.id}), by which the cluster knows it. */
    public Uuid id() {
        return id;
    }

    /** True if the last broker that used the folder stopped cleanly. */
    public boolean cleanShutdown() {
        return marker.isPresent();
    }

    /**
     * The epoch of the last broker that used the folder. Empty if that broker did not stop cleanly, or wrote no epoch
     * when it stopped.
     */
    public OptionalLong cleanShutdownBrokerEpoch() {
        return marker.map(CleanShutdownMarker::brokerEpoch).orElse(OptionalLong.empty());
    }

    /**
     * The failure of a folder that was removed or unmounted, or that another one has replaced. Its open files would go on
     * working, and new ones would land below the mount point. Empty if the folder is there, or the disk does not tell.
     */
    public Optional<StorageFailure> absence() {
        try {
            if (!isGone()) {
                return Optional.empty();
            }
        } catch (IOException unknown) {
            LOG.debug("Could not check that {} is still there", path, unknown);
            return Optional.empty();
        }
        return Optional.of(new StorageFailure(
                path,
                "using it",
                new NoSuchFileException(path.toString(), null, "it was removed, moved or unmounted")));
    }

    private boolean isGone() throws IOException {
        Optional<ByteBuffer> content = AtomicFile.readOrFail(disk, path.resolve(MetaProperties.FILE_NAME));
        if (content.isPresent()) {
            return !MetaProperties.decode(content.get())
                    .directoryId()
                    .orElse(id)
                    .equals(id);
        }
        // The loss of that file alone does a running broker no harm.
        return !disk.exists(path)
                || disk.list(path).stream()
                        .allMatch(name -> PartitionFolder.parse(name).isEmpty());
    }

    /** Throws the {@link #absence}. Call this before a name is created in the folder. */
    void checkPresent() {
        Optional<StorageFailure> absence = absence();
        if (absence.isPresent()) {
            throw absence.get();
        }
    }

    /** True if the start has found the {@link FailedSyncMark}. */
    boolean hadFailedSync() {
        return hadFailedSync;
    }

    /** Makes the next start write the unflushed records again. Leaves a bare mount point alone. */
    public void noteFailed() {
        try {
            if (disk.exists(path.resolve(MetaProperties.FILE_NAME))) {
                FailedSyncMark.set(disk, path);
            }
        } catch (IOException unreadable) {
            LOG.debug("The volume of {} has to be mounted again, which empties its page cache", path, unreadable);
        }
    }

    /** Called when the start has recovered all logs in this folder. */
    public void noteRecovered() {
        if (hadFailedSync) {
            LOG.info("A disk had failed, so the unflushed records in {} were written again", path);
            FailedSyncMark.clear(disk, path);
        }
    }

    /** The space of the folder's volume. */
    public Disk.Space space() {
        try {
            return disk.space(path);
        } catch (IOException refused) {
            throw new StorageFailure(path, "reading the free space", refused);
        }
    }

    /**
     * True if the log of a partition in this folder ends at offset 0. A log whose records were deleted ends later.
     */
    public boolean hasBlankLog(TopicPartition partition) throws IOException {
        Path folder = path.resolve(PartitionFolder.nameOf(partition));
        for (String name : disk.list(folder)) {
            Optional<SegmentFileName> segment =
                    SegmentFileName.parse(name).filter(file -> file.kind() == SegmentFileName.Kind.LOG);
            if (segment.isPresent()
                    && (segment.get().baseOffset() > 0
                            || disk.stat(folder.resolve(name)).sizeBytes() > 0)) {
                return false;
            }
        }
        return true;
    }

    /** True if so little space is left that clients' records are refused, or soon will be. */
    boolean isShortOfRoom() {
        Disk.Space space = space();
        return space.usableBytes() < 2 * reserve.bytesOf(space.totalBytes());
    }

    /** Replaces a checkpoint. */
    public void write(OffsetCheckpoint checkpoint, Map<TopicPartition, Long> offsets) {
        write(checkpoint, OffsetCheckpoint.encode(offsets));
    }

    void write(OffsetCheckpoint checkpoint, ByteBuffer content) {
        try {
            AtomicFile.replace(disk, path.resolve(checkpoint.fileName()), content);
        } catch (IOException refused) {
            throw StorageFailure.of(path, "writing " + checkpoint.fileName(), refused);
        }
    }

    /** Reads a checkpoint. A damaged one is logged and treated as missing, since recovery works without it. */
    public SortedMap<TopicPartition, Long> read(OffsetCheckpoint checkpoint) {
        Optional<ByteBuffer> content;
        try {
            content = AtomicFile.read(disk, path.resolve(checkpoint.fileName()));
        } catch (IOException refused) {
            throw StorageFailure.of(path, "reading " + checkpoint.fileName(), refused);
        }
        try {
            return content.isPresent() ? OffsetCheckpoint.decode(content.get()) : new TreeMap<>();
        } catch (IOException malformed) {
            LOG.warn("Ignoring {} in {}, which is damaged: {}", checkpoint.fileName(), path, malformed.getMessage());
            return new TreeMap<>();
        }
    }

    @Override
    public String toString() {
        return path.toString();
    }
}
