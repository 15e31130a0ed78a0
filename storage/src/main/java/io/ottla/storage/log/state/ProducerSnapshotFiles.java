package io.ottla.storage.log.state;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.FileSteps;
import io.ottla.storage.disk.Fsync;
import io.ottla.storage.producer.ProducerSnapshot;
import io.ottla.storage.segment.BackgroundWrite;
import io.ottla.storage.segment.DeletedName;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.storage.segment.SegmentFileName.Kind;
import io.ottla.storage.segment.SegmentFileName.Stage;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The {@code <offset>.snapshot} files of a partition, with the producer state at that offset. Each segment but the
 * first has a snapshot at its start. A clean stop adds a snapshot at the log's end. Used by the thread that owns or
 * recovers the log.
 */
public final class ProducerSnapshotFiles {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerSnapshotFiles.class);

    private final Disk disk;
    private final Path folder;
    private final SortedOffsets offsets;

    public ProducerSnapshotFiles(Disk disk, Path folder, Collection<Long> offsets) {
        this.disk = disk;
        this.folder = folder;
        this.offsets = new SortedOffsets(offsets);
    }

    public List<Long> offsets() {
        return LongStream.of(offsets.toArray()).boxed().toList();
    }

    public boolean has(long offset) {
        return offsets.contains(offset);
    }

    public OptionalLong newestOffset() {
        return floor(Long.MAX_VALUE);
    }

    /** The offset of the newest snapshot at {@code offset} or before. */
    public OptionalLong floor(long offset) {
        return offsets.floor(offset);
    }

    /** True if the file at {@code offset} has exactly this state. */
    public boolean holds(long offset, ProducerSnapshot state) throws IOException {
        try {
            return read(offset).equals(state);
        } catch (ProducerSnapshot.Corrupt | NoSuchFileException unreadable) {
            return false;
        }
    }

    public Path path(long offset) {
        return folder.resolve(SegmentFileName.of(offset, Kind.PRODUCER_SNAPSHOT));
    }

    /** Writes a snapshot. The next flush forces it to disk. */
    public void write(long offset, ProducerSnapshot snapshot) throws IOException {
        writeFile(offset, snapshot);
        remember(offset);
    }

    /** Leaves a {@link #write} to another thread. */
    public void writeLater(long offset, ProducerSnapshot snapshot, BackgroundWrite write) {
        write.add(() -> writeFile(offset, snapshot), () -> remember(offset));
    }

    private void writeFile(long offset, ProducerSnapshot snapshot) throws IOException {
        try (DiskFile file = disk.open(path(offset), Disk.Mode.CREATE)) {
            file.truncate(0);
            snapshot.writeTo(file);
        }
    }

    /** Writes a snapshot and forces it to disk. A power failure cannot bring back an older snapshot at this offset. */
    public void replace(long offset, ProducerSnapshot snapshot) throws IOException {
        AtomicFile.prepareBy(disk, path(offset), snapshot::writeTo);
        commit(offset, FileSteps.AT_ONCE);
    }

    /** Puts a snapshot in place that was {@linkplain AtomicFile#prepare prepared}. */
    public void commit(long offset, FileSteps steps) throws IOException {
        AtomicFile.commit(disk, path(offset), steps);
        steps.change(() -> remember(offset));
    }

    /** Forces a snapshot that was written to disk. */
    public void force(long offset) throws IOException {
        try (DiskFile file = disk.open(path(offset), Disk.Mode.WRITE)) {
            Fsync.once(file);
        }
    }

    private void remember(long offset) {
        offsets.add(offset);
    }

    /** The newest readable snapshot at {@code offset} or before. Damaged ones are deleted. */
    public Optional<Loaded> newest(long offset) throws IOException {
        for (OptionalLong known = floor(offset); known.isPresent(); known = floor(offset)) {
            try {
                return Optional.of(new Loaded(known.getAsLong(), read(known.getAsLong())));
            } catch (ProducerSnapshot.Corrupt | NoSuchFileException unreadable) {
                LOG.warn(
                        "Deleting the damaged producer snapshot {}: {}",
                        path(known.getAsLong()),
                        unreadable.getMessage());
                delete(known.getAsLong());
            }
        }
        return Optional.empty();
    }

    /** The snapshot at exactly this offset; empty if it is missing or damaged. */
    public Optional<ProducerSnapshot> at(long offset) throws IOException {
        return has(offset)
                ? newest(offset).filter(found -> found.offset() == offset).map(Loaded::snapshot)
                : Optional.empty();
    }

    /** A snapshot with its offset. */
    record Loaded(long offset, ProducerSnapshot snapshot) {}

    ProducerSnapshot read(long offset) throws IOException, ProducerSnapshot.Corrupt {
        try (DiskFile file = disk.open(path(offset), Disk.Mode.READ)) {
            return ProducerSnapshot.readFrom(file);
        }
    }

    /** Deletes the snapshots whose offsets pass the test {@code which}. */
    public void deleteWhere(LongPredicate which) throws IOException {
        for (long offset : offsets.toArray()) {
            if (which.test(offset)) {
                delete(offset);
            }
        }
    }

    /** Deletes the snapshots above {@code offset}. */
    public void deleteAfter(long offset) throws IOException {
        while (newestOffset().orElse(offset) > offset) {
            delete(newestOffset().getAsLong());
        }
    }

    private void delete(long offset) throws IOException {
        disk.delete(path(offset));
        offsets.remove(offset);
    }

    /** Renames the snapshot at {@code offset}, if there is one, to {@code .deleted}; returns the new name. */
    public List<Path> markDeleted(long offset) throws IOException {
        List<Path> marked = new ArrayList<>(1);
        if (has(offset)) {
            offsets.remove(offset);
            Path name = folder.resolve(SegmentFileName.of(offset, Kind.PRODUCER_SNAPSHOT, Stage.DELETED));
            DeletedName.give(disk, path(offset), name).ifPresent(marked::add);
        }
        return marked;
    }
}
