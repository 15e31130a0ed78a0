package io.ottla.storage.object;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.RefusalReason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Keeps each object as a file, whose path below the root is the key. Several processes may share the folder. */
public final class FolderStore implements ObjectStore {
    /** The ending of a file that is being written. It is then renamed to its key. */
    private static final String UNFINISHED = ".unfinished";

    private static final int PART_BYTES = 256 * 1024;

    private final Disk disk;
    private final Path root;
    private final RandomGenerator random;

    /** Null until it is needed. */
    private volatile Boolean isLocal;

    /** @param root is created by the first put */
    public FolderStore(Disk disk, Path root, RandomGenerator random) {
        this.disk = disk;
        this.root = root.toAbsolutePath().normalize();
        this.random = random;
    }

    @Override
    public void put(String key, ObjectBody body) throws IOException {
        Path file = pathOf(key);
        Path unfinished = file.resolveSibling(Long.toHexString(random.nextLong()) + UNFINISHED);
        createDurably(root);
        disk.createFolders(file.getParent());
        try {
            write(unfinished, body);
            disk.rename(unfinished, file);
        } finally {
            disk.delete(unfinished);
        }
        // Another thread may have created a folder on the way, and not forced it yet.
        for (Path entry = file; !entry.equals(root); entry = entry.getParent()) {
            disk.forceDirectory(entry.getParent());
        }
    }

    private void createDurably(Path folder) throws IOException {
        if (!disk.exists(folder)) {
            createDurably(folder.getParent());
            disk.createPrivateFolders(folder);
            disk.forceDirectory(folder.getParent());
        }
    }

    private void write(Path path, ObjectBody body) throws IOException {
        ByteBuffer part = ByteBuffer.allocate((int) Math.min(PART_BYTES, body.sizeBytes()));
        try (DiskFile file = disk.open(path, Disk.Mode.CREATE)) {
            for (long position = 0; position < body.sizeBytes(); position += PART_BYTES) {
                part.clear().limit((int) Math.min(PART_BYTES, body.sizeBytes() - position));
                body.beforePart(part.remaining());
                body.read(position, part);
                file.write(position, part.flip());
            }
            file.force();
        }
    }

    @Override
    public ReadableByteChannel get(String key, long position, long lengthMax) throws IOException {
        return new Range(open(key), position, lengthMax);
    }

    @Override
    public Optional<DiskFile> openIfLocal(String key) throws IOException {
        if (isLocal == null) {
            isLocal = disk.isLocal(root);
        }
        return isLocal ? Optional.of(open(key)) : Optional.empty();
    }

    private DiskFile open(String key) throws IOException {
        return lookUp(pathOf(key), file -> disk.open(file, Disk.Mode.READ))
                .orElseThrow(() -> new MissingObjectException(key));
    }

    @Override
    public void list(String prefix, Sink<StoredObject> sink) throws IOException {
        files(prefix, file -> {
            if (!file.key().endsWith(UNFINISHED)) {
                sink.accept(file);
            }
        });
    }

    private void files(String prefix, Sink<StoredObject> sink) throws IOException {
        entries(prefix, key -> {
            Disk.Entry entry = disk.stat(pathOf(key));
            if (entry.kind() == Disk.Kind.FOLDER) {
                files(key + "/", sink);
            } else if (entry.kind() == Disk.Kind.FILE) {
                sink.accept(new StoredObject(key, entry.sizeBytes(), entry.modifiedMs()));
            }
            return false;
        });
    }

    @Override
    public void folders(String prefix, Sink<String> sink) throws IOException {
        entries(prefix, key -> {
            if (isFolder(key) && hasObject(key)) {
                sink.accept(key.substring(prefix.length()));
            }
            return false;
        });
    }

    private boolean isFolder(String key) throws IOException {
        return disk.stat(pathOf(key)).kind() == Disk.Kind.FOLDER;
    }

    private boolean hasObject(String folder) throws IOException {
        return entries(folder + "/", key -> isFolder(key) ? hasObject(key) : !key.endsWith(UNFINISHED));
    }

    private interface Visitor {
        boolean stopsAt(String key) throws IOException;
    }

    /** Visits the paths that begin with {@code prefix} and have no further slash. Tells if the visitor has stopped. */
    private boolean entries(String prefix, Visitor visitor) throws IOException {
        String folder = prefix.substring(0, prefix.lastIndexOf('/') + 1);
        try (Stream<String> names = lookUp(pathOf(folder), disk::names).orElseGet(Stream::empty)) {
            for (Iterator<String> each = names.iterator(); each.hasNext(); ) {
                String key = folder + each.next();
                // Only root may read this folder, which the top of a volume has.
                if (key.startsWith(prefix) && !key.equals("lost+found") && visitor.stopsAt(key)) {
                    return true;
                }
            }
            return false;
        } catch (UncheckedIOException interrupted) {
            throw new IOException(
                    "cannot read " + pathOf(folder) + ": " + RefusalReason.of(interrupted.getCause()), interrupted);
        }
    }

    private interface Opening<T> {
        T open(Path path) throws IOException;
    }

    /**
     * Opens a file or folder; empty if it is missing. A client of NFS remembers for a minute that a name is missing, even
     * if another machine creates it. Opening the folder above makes the client ask its server again.
     */
    private <T> Optional<T> lookUp(Path path, Opening<T> opening) throws IOException {
        try {
            return Optional.of(opening.open(path));
        } catch (NoSuchFileException perhapsRemembered) {
            try {
                reopenFoldersAbove(path);
                return Optional.of(opening.open(path));
            } catch (NoSuchFileException missing) {
                return Optional.empty();
            }
        }
    }

    private void reopenFoldersAbove(Path path) throws IOException {
        Path folder = path.getParent();
        if (folder != null && folder.startsWith(root)) {
            reopenFoldersAbove(folder);
            disk.names(folder).close();
        }
    }

    /** Also deletes the folders that become empty, since a bucket has none. */
    @Override
    public void delete(String key) throws IOException {
        Path entry = pathOf(key);
        while (!entry.equals(root) && !isLinkedFolder(entry) && deleteUnlessFilled(entry)) {
            entry = entry.getParent();
        }
        disk.forceDirectory(entry);
    }

    private boolean isLinkedFolder(Path entry) throws IOException {
        return disk.isLink(entry) && disk.stat(entry).kind() != Disk.Kind.FILE;
    }

    private boolean deleteUnlessFilled(Path entry) throws IOException {
        try {
            disk.delete(entry);
            return true;
        } catch (DirectoryNotEmptyException filled) {
            return false;
        }
    }

    @Override
    public void dropUnfinished(String prefix, Predicate<String> keys, long beforeMs) throws IOException {
        files(prefix, file -> {
            if (file.key().endsWith(UNFINISHED) && keys.test(file.key()) && file.modifiedMs() < beforeMs) {
                delete(file.key());
            }
        });
    }

    @Override
    public void close() {
        // No file stays open between calls.
    }

    private Path pathOf(String key) throws IOException {
        Path path = root.resolve(key).normalize();
        if (!path.startsWith(root)) {
            throw new IOException("the key " + key + " leads out of " + root);
        }
        return path;
    }

    private static final class Range implements ReadableByteChannel {
        private final DiskFile file;
        private long position;
        private long leftBytes;
        private boolean isOpen = true;

        Range(DiskFile file, long position, long lengthMax) {
            this.file = file;
            this.position = position;
            this.leftBytes = lengthMax;
        }

        @Override
        public int read(ByteBuffer target) throws IOException {
            int wanted = (int) Math.min(leftBytes, target.remaining());
            int count = file.read(position, target.slice(target.position(), wanted));
            target.position(target.position() + count);
            position += count;
            leftBytes -= count;
            return count == 0 && target.hasRemaining() ? -1 : count;
        }

        @Override
        public boolean isOpen() {
            return isOpen;
        }

        @Override
        public void close() throws IOException {
            isOpen = false;
            file.close();
        }
    }
}
