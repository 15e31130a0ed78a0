package io.ottla.broker.node.simulation;

import io.ottla.controller.driver.RolledBackVoter;
import io.ottla.storage.dirs.PartitionFolder;
import io.ottla.storage.dirs.StoppedFolder;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.journal.JournalReplay;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads and changes the files of a simulated disk from outside, as an operator would. Each change is forced. */
record StoredFiles(SimulatedDisk disk) {
    static final Path ROOT = Path.of("/data");

    private interface Call<T> {
        T run() throws IOException;
    }

    private static <T> T unchecked(Call<T> call) {
        try {
            return call.run();
        } catch (IOException refused) {
            throw new UncheckedIOException(refused);
        }
    }

    private boolean isFolder(Path path) {
        return unchecked(() -> disk.stat(path)).kind() == Disk.Kind.FOLDER;
    }

    /** The sorted entries of a folder; none if there is no such folder. */
    List<Path> in(Path folder) {
        return isFolder(folder)
                ? unchecked(() -> disk.list(folder)).stream()
                        .map(folder::resolve)
                        .toList()
                : List.of();
    }

    List<Path> segmentsIn(Path folder) {
        return in(folder).stream().filter(StoredFiles::isSegment).toList();
    }

    static boolean isSegment(Path file) {
        return file.toString().endsWith(".log");
    }

    /** All files at or below {@code path}. */
    Stream<Path> below(Path path) {
        return isFolder(path) ? in(path).stream().flatMap(this::below) : Stream.of(path);
    }

    ByteBuffer content(Path file) {
        return unchecked(() -> disk.content(file));
    }

    /** The batches of a segment, up to the first that is not intact. */
    List<RecordBatch> batches(Path segment) {
        ByteBuffer bytes = content(segment);
        List<RecordBatch> batches = new ArrayList<>();
        for (int at = 0;
                at + RecordBatch.HEADER_SIZE <= bytes.limit();
                at += batches.getLast().sizeInBytes()) {
            RecordBatch batch = RecordBatch.at(bytes, at);
            if (batch.sizeInBytes() < RecordBatch.HEADER_SIZE
                    || batch.sizeInBytes() > bytes.limit() - at
                    || !batch.isCrcValid()) {
                break;
            }
            batches.add(batch);
        }
        return batches;
    }

    byte[] copyOf(Path file) {
        ByteBuffer bytes = content(file);
        byte[] copy = new byte[bytes.limit()];
        bytes.get(copy);
        return copy;
    }

    void write(Path file, byte[] bytes) {
        unchecked(() -> {
            disk.createFolders(file.getParent());
            if (disk.exists(file)) {
                disk.writeback().takeErrors(file);
            }
            try (DiskFile opened = disk.open(file, Disk.Mode.CREATE)) {
                opened.truncate(0);
                opened.write(0, ByteBuffer.wrap(bytes));
                opened.force();
            }
            for (Path folder = file.getParent(); folder != null; folder = folder.getParent()) {
                disk.forceDirectory(folder);
            }
            return file;
        });
    }

    /** Brings a file and its name to the disk, also pages that a failed fsync has dropped. */
    void writeBack(Path file) {
        write(file, copyOf(file));
    }

    void flipBit(Path file, long bit) {
        unchecked(() -> {
            disk.flipBit(file, bit);
            return file;
        });
    }

    void breakSector(Path file, long position) {
        unchecked(() -> {
            disk.breakSector(file, position);
            return file;
        });
    }

    void applyJournal(Path logDir) {
        unchecked(() -> {
            JournalReplay.apply(disk, logDir);
            return logDir;
        });
    }

    /** Does what {@code ottla repair restored} does. */
    void forgetDamage(Path log) {
        PartitionFolder name =
                PartitionFolder.parse(log.getFileName().toString()).orElseThrow();
        unchecked(() -> {
            try (StoppedFolder folder =
                    StoppedFolder.lock(disk, log.getParent()).orElseThrow()) {
                return folder.forgetDamage(List.of(name.partition()));
            }
        });
    }

    /** Does what {@code ottla repair rolled-back} does. */
    void markRolledBack(Path dir) {
        unchecked(() -> {
            try (StoppedFolder folder = StoppedFolder.lock(disk, dir).orElseThrow()) {
                folder.distrust();
                return RolledBackVoter.forgetElection(disk, dir);
            }
        });
    }

    /** Leaves an empty folder in the place of {@code dir}, whose files are in {@code volume} then. */
    void unmount(Path dir, Path volume) {
        unchecked(() -> {
            disk.rename(dir, volume);
            disk.createFolders(dir);
            return dir;
        });
    }

    /** Undoes {@link #unmount}, and so hides all that was written below the mount point. */
    void mount(Path volume, Path dir) {
        delete(dir);
        unchecked(() -> {
            disk.rename(volume, dir);
            disk.forceDirectory(dir.getParent());
            return dir;
        });
    }

    /** Deletes a file, or a folder with all that is in it. */
    void delete(Path path) {
        in(path).forEach(this::delete);
        unchecked(() -> {
            disk.delete(path);
            disk.forceDirectory(path.getParent());
            return path;
        });
    }
}
