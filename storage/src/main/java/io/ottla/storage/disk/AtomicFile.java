package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads and replaces small files as a whole. After a crash, a file has either its old content or the new one. */
public final class AtomicFile {
    private static final String UNFINISHED_SUFFIX = ".tmp";

    private AtomicFile() {}

    /** Replaces the content of {@code file} with the remaining bytes of {@code content}, and forces it to disk. */
    public static void replace(Disk disk, Path file, ByteBuffer content) throws IOException {
        prepare(disk, file, content);
        commit(disk, file);
    }

    /** The first half of {@link #replace}, which takes the space. The file keeps its old content. */
    public static void prepare(Disk disk, Path file, ByteBuffer content) throws IOException {
        prepareBy(disk, file, target -> target.write(0, content));
    }

    /** Writes the content of an empty file. */
    public interface Content {
        void writeTo(DiskFile file) throws IOException;
    }

    /** Does the same as {@link #prepare} for content that is written in pieces. */
    public static void prepareBy(Disk disk, Path file, Content content) throws IOException {
        prepareUnforced(disk, file, target -> {
            content.writeTo(target);
            target.force();
        });
    }

    /** Like {@link #prepareBy}, without the fsync. The caller calls {@link #forcePrepared} before {@link #commit}. */
    public static void prepareUnforced(Disk disk, Path file, Content content) throws IOException {
        try (DiskFile target = disk.open(unfinished(file), Disk.Mode.CREATE)) {
            target.truncate(0);
            content.writeTo(target);
        } catch (ShortageException shortage) {
            // The unfinished file would only take up space.
            disk.delete(unfinished(file));
            throw shortage;
        }
    }

    public static void forcePrepared(Disk disk, Path file) throws IOException {
        Fsync.ifPresent(disk, unfinished(file));
    }

    /** The second half of {@link #replace}. */
    public static void commit(Disk disk, Path file) throws IOException {
        commit(disk, file, FileSteps.AT_ONCE);
    }

    /** Adds the second half of {@link #replace} to {@code steps}. */
    public static void commit(Disk disk, Path file, FileSteps steps) throws IOException {
        steps.change(() -> putInPlace(disk, file));
        steps.sync(() -> disk.forceDirectory(file.toAbsolutePath().getParent()));
    }

    private static void putInPlace(Disk disk, Path file) throws IOException {
        try {
            disk.rename(unfinished(file), file);
        } catch (ShortageException shortage) {
            disk.delete(unfinished(file));
            throw shortage;
        }
    }

    private static Path unfinished(Path file) {
        return file.resolveSibling(file.getFileName() + UNFINISHED_SUFFIX);
    }

    /** The content of {@code file}; empty when it does not exist. A bad sector reads as damaged content. */
    public static Optional<ByteBuffer> read(Disk disk, Path file) throws IOException {
        return read(disk, file, (source, content) -> Sectors.readAround(source, 0, content));
    }

    /** Like {@link #read}, but fails at a bad sector. For a file without which its whole directory cannot be used. */
    public static Optional<ByteBuffer> readOrFail(Disk disk, Path file) throws IOException {
        return read(disk, file, (source, content) -> source.read(0, content));
    }

    private interface Reading {
        void run(DiskFile source, ByteBuffer content) throws IOException;
    }

    private static Optional<ByteBuffer> read(Disk disk, Path file, Reading reading) throws IOException {
        try (DiskFile source = disk.open(file, Disk.Mode.READ)) {
            ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(source.size()));
            reading.run(source, content);
            return Optional.of(content.flip());
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
    }
}
