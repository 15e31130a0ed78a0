package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A file system. Changes to names (create, rename, delete) survive a power failure once {@link #forceDirectory} has
 * returned for their folder. Changes to a file's content survive it once {@link DiskFile#force} has returned.
 */
public interface Disk {
    /** The way in which a file is opened. */
    enum Mode {
        /** For reading. The file must exist. */
        READ,
        /** For reading and writing. The file must exist. */
        WRITE,
        /** For reading and writing. The file is created if it is missing. */
        CREATE
    }

    /**
     * Opens a file.
     *
     * @throws java.nio.file.NoSuchFileException when {@code mode} requires the file and it is missing
     */
    DiskFile open(Path file, Mode mode) throws IOException;

    /** The names of all files and folders in {@code folder}, sorted. */
    List<String> list(Path folder) throws IOException;

    /** Like {@link #list}, in any order, for a folder that may have more names than the heap. The caller closes it. */
    default Stream<String> names(Path folder) throws IOException {
        return list(folder).stream();
    }

    /** The file or folder of this name, with size and time; {@link Entry#MISSING} when there is none. */
    Entry stat(Path path) throws IOException;

    /**
     * Renames atomically, and open files stay usable. A file that has the name {@code to} is replaced, but on Windows
     * only if it is not open.
     */
    void rename(Path from, Path to) throws IOException;

    /** Deletes a file or an empty folder; returns false when there is none. */
    boolean delete(Path path) throws IOException;

    /** Creates {@code folder} and its missing parents. */
    void createFolders(Path folder) throws IOException;

    /** Like {@link #createFolders}, for the top folder of some data: the group of its parent gets no rights. */
    default void createPrivateFolders(Path folder) throws IOException {
        createFolders(folder);
    }

    /** Takes the rights of other users from a folder, as far as this user may. */
    default void closeToOthers(Path folder) throws IOException {}

    /** Forces all changes to the names in {@code folder} to disk. */
    void forceDirectory(Path folder) throws IOException;

    /** The space of the volume that {@code folder} is on. */
    Space space(Path folder) throws IOException;

    /** An id that folders share if they are on one file system. A folder whose file system is unknown has its own. */
    default String volumeOf(Path folder) {
        return folder.toString();
    }

    /**
     * Locks {@code file}, which is created if it is missing. Empty when the lock is held already, by this process or
     * another one. Closing the result releases the lock.
     */
    Optional<AutoCloseable> lock(Path file) throws IOException;

    /**
     * An id of the page cache that holds the unflushed writes near {@code file}, a file that never changes. The id is
     * another one after the kernel has restarted, and for a copy of the file. Empty if the system does not tell.
     */
    Optional<String> cacheId(Path file) throws IOException;

    default PageCache pages() {
        return PageCache.UNKNOWN;
    }

    /** True if an existing path is known to lie on a disk of this machine, and not behind a network. Slow. */
    default boolean isLocal(Path path) {
        return false;
    }

    /** True if the path is known to be a symbolic link. {@link #delete} removes one even if it leads to a full folder. */
    default boolean isLink(Path path) {
        return false;
    }

    /** True if there is a file or folder of this name. */
    default boolean exists(Path path) throws IOException {
        return stat(path).kind() != Kind.MISSING;
    }

    /** The result of looking up a path. */
    enum Kind {
        FILE,
        FOLDER,
        MISSING
    }

    /**
     * The kind, size and time of a file or folder.
     *
     * @param sizeBytes the length of a file; 0 for anything else
     * @param modifiedMs when it was last written, in milliseconds since the epoch
     */
    record Entry(Kind kind, long sizeBytes, long modifiedMs) {
        public static final Entry MISSING = new Entry(Kind.MISSING, 0, 0);
    }

    /**
     * The size of a volume.
     *
     * @param usableBytes how much this process can still write
     */
    record Space(long totalBytes, long usableBytes) {}
}
