package io.ottla.storage.object;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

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
            disk.createFolders(folder);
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
        try {
            return disk.open(pathOf(key), Disk.Mode.READ);
        } catch (NoSuchFileException missing) {
            throw new MissingObjectException(key);
        }
    }

    @Override
    public List<StoredObject> list(String prefix) throws IOException {
        return files(prefix).stream()
                .filter(file -> !file.key().endsWith(UNFINISHED))
                .toList();
    }

    private List<StoredObject> files(String prefix) throws IOException {
        List<StoredObject> found = new ArrayList<>();
        for (String key : entries(prefix)) {
            Disk.Entry entry = disk.stat(pathOf(key));
            if (entry.kind() == Disk.Kind.FOLDER) {
                found.addAll(files(key + "/"));
            } else if (entry.kind() == Disk.Kind.FILE) {
                found.add(new StoredObject(key, entry.sizeBytes(), entry.modifiedMs()));
            }
        }
        return found;
    }

    @Override
    public List<String> folders(String prefix) throws IOException {
        List<String> found = new ArrayList<>();
        for (String key : entries(prefix)) {
            if (isFolder(key) && hasObject(key)) {
                found.add(key.substring(prefix.length()));
            }
        }
        return found;
    }

    private boolean isFolder(String key) throws IOException {
        return disk.stat(pathOf(key)).kind() == Disk.Kind.FOLDER;
    }

    private boolean hasObject(String folder) throws IOException {
        for (String key : entries(folder + "/")) {
            if (isFolder(key) ? hasObject(key) : !key.endsWith(UNFINISHED)) {
                return true;
            }
        }
        return false;
    }

    /** The paths that begin with {@code prefix} and have no further slash. */
    private List<String> entries(String prefix) throws IOException {
        String folder = prefix.substring(0, prefix.lastIndexOf('/') + 1);
        try {
            return disk.list(pathOf(folder)).stream()
                    .map(name -> folder + name)
                    // Only root may read this folder, which the top of a volume has.
                    .filter(key -> key.startsWith(prefix) && !key.equals("lost+found"))
                    .toList();
        } catch (NoSuchFileException missing) {
            return List.of();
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
        for (StoredObject file : files(prefix)) {
            if (file.key().endsWith(UNFINISHED) && keys.test(file.key()) && file.modifiedMs() < beforeMs) {
                delete(file.key());
            }
        }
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
