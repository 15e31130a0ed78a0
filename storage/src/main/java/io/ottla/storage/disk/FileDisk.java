package io.ottla.storage.disk;

import io.ottla.storage.segment.SegmentFileName.Kind;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The file system of this machine. {@link ClosedPaths} says who can read what it creates. */
public final class FileDisk implements Disk {
    private static final boolean WINDOWS =
            System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("windows");

    private final PageCache pages;

    /** A disk that leaves the page cache to the kernel. */
    public FileDisk() {
        this(PageCache.UNKNOWN);
    }

    private FileDisk(PageCache pages) {
        this.pages = pages;
    }

    /**
     * Like {@link #forThisSystem}, with a {@link PageCache} where the system has one that can be asked.
     *
     * @param historyBytesMax the share of history in it. Not asked before there is any
     */
    public static Disk withPageCache(LongSupplier historyBytesMax, LongSupplier steadyMs) {
        return "Linux".equals(System.getProperty("os.name"))
                ? new FileDisk(new LinuxPageCache(historyBytesMax, steadyMs))
                : forThisSystem();
    }

    /** The disk for a broker or a command. On Windows, this class alone does not keep the promises of {@link Disk}. */
    public static Disk forThisSystem() {
        return WINDOWS ? WindowsDisk.inRealTime(new FileDisk()) : new FileDisk();
    }

    @Override
    public PageCache pages() {
        return pages;
    }

    @Override
    public DiskFile open(Path file, Mode mode) throws IOException {
        try {
            return new ChannelFile(
                    file,
                    switch (mode) {
                        case READ -> FileChannel.open(file, StandardOpenOption.READ);
                        case WRITE -> FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
                        case CREATE ->
                            ClosedPaths.open(
                                    file, StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
                    });
        } catch (IOException refused) {
            throw translated(mode == Mode.READ ? "read" : "write", file, refused);
        }
    }

    /**
     * Converts an exception of Java to one of this package, such as {@link DiskFullException}. Otherwise, callers would
     * take a full disk for a broken one. Returns unknown exceptions unchanged.
     *
     * @param doing the refused operation as a verb, such as "write"
     */
    static IOException translated(String doing, Path path, IOException refused) {
        if (refused instanceof AccessDeniedException) {
            return new NoPermissionException(doing, path, refused);
        }
        boolean isSpecific = refused instanceof FileSystemException && refused.getClass() != FileSystemException.class;
        if (isSpecific || refused instanceof ClosedChannelException) {
            return refused;
        }
        String message = refused instanceof FileSystemException named ? named.getReason() : refused.getMessage();
        Optional<SystemError> error = SystemError.of(message);
        if (error.isEmpty()) {
            return WINDOWS && hasNothingLeft(path) ? new DiskFullException(path, refused) : refused;
        }
        return switch (error.get()) {
            case DISK_FULL -> new DiskFullException(path, refused);
            case OUT_OF_FILES -> new OutOfFilesException(path, refused);
            case READ_ONLY -> new ReadOnlyDiskException(path, refused);
            case NO_PERMISSION -> new NoPermissionException(doing, path, refused);
            case NAME_TOO_LONG -> new NameTooLongException(path, refused);
        };
    }

    /** Recognises a full disk on Windows, whose error messages depend on its language. */
    private static boolean hasNothingLeft(Path path) {
        File folder = path.toAbsolutePath().getParent().toFile();
        return folder.getTotalSpace() > 0 && folder.getUsableSpace() == 0;
    }

    @Override
    public List<String> list(Path folder) throws IOException {
        // File.list takes fewer system calls, but after a failed read it returns the names so far, without an error.
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.map(entry -> entry.getFileName().toString()).sorted().toList();
        } catch (UncheckedIOException interrupted) {
            throw translated("read", folder, interrupted.getCause());
        } catch (IOException refused) {
            throw translated("read", folder, refused);
        }
    }

    @Override
    @SuppressWarnings("StreamResourceLeak") // The caller closes it.
    public Stream<String> names(Path folder) throws IOException {
        try {
            return Files.list(folder).map(entry -> entry.getFileName().toString());
        } catch (IOException refused) {
            throw translated("read", folder, refused);
        }
    }

    @Override
    public Entry stat(Path path) throws IOException {
        try {
            BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
            Kind kind = attributes.isDirectory() ? Kind.FOLDER : Kind.FILE;
            long sizeBytes = attributes.isDirectory() ? 0 : attributes.size();
            return new Entry(kind, sizeBytes, attributes.lastModifiedTime().toMillis());
        } catch (NoSuchFileException missing) {
            return Entry.MISSING;
        } catch (IOException refused) {
            throw translated("look at", path, refused);
        }
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        try {
            Files.move(from, to, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException refused) {
            throw translated("rename", from, refused);
        }
    }

    @Override
    public boolean delete(Path path) throws IOException {
        try {
            return Files.deleteIfExists(path);
        } catch (IOException refused) {
            throw translated("delete", path, refused);
        }
    }

    @Override
    public void createFolders(Path folder) throws IOException {
        try {
            ClosedPaths.createFolders(folder);
        } catch (IOException refused) {
            throw translated("create", folder, refused);
        }
    }

    @Override
    public void createPrivateFolders(Path folder) throws IOException {
        try {
            ClosedPaths.createPrivateFolders(folder);
        } catch (IOException refused) {
            throw translated("create", folder, refused);
        }
    }

    @Override
    public void closeToOthers(Path folder) {
        ClosedPaths.closeToOthers(folder);
    }

    @Override
    public void forceDirectory(Path folder) throws IOException {
        if (WINDOWS) {
            // Java cannot open a folder there. Names become durable when NTFS next writes its journal.
            return;
        }
        try (FileChannel channel = FileChannel.open(folder, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (IOException refused) {
            throw translated("read", folder, refused);
        }
    }

    @Override
    public boolean isLink(Path path) {
        return Files.isSymbolicLink(path);
    }

    @Override
    public boolean isLocal(Path path) {
        try {
            return Files.getFileStore(path).type().matches("ext[234]|xfs|btrfs|zfs|tmpfs|overlay|apfs");
        } catch (IOException unknown) {
            return false;
        }
    }

    @Override
    public Space space(Path folder) throws IOException {
        // Files.getFileStore would be slower: it reads the list of all mounted file systems.
        File asked = folder.toFile();
        long totalBytes = asked.getTotalSpace();
        if (totalBytes == 0) {
            throw new IOException("the size of the volume of " + folder + " is unknown");
        }
        return new Space(totalBytes, asked.getUsableSpace());
    }

    @Override
    public String volumeOf(Path folder) {
        try {
            return String.valueOf(
                    WINDOWS
                            ? Files.getFileStore(folder).getAttribute("volume:vsn")
                            : Files.getAttribute(folder, "unix:dev"));
        } catch (IOException | UnsupportedOperationException unknown) {
            return folder.toString();
        }
    }

    @Override
    public Optional<String> cacheId(Path file) throws IOException {
        Path bootId = Path.of("/proc/sys/kernel/random/boot_id");
        if (WINDOWS || !Files.isReadable(bootId)) {
            return Optional.empty();
        }
        // A copy may get the inode of a deleted file, but no tool can set its ctime. A volume's snapshot keeps both.
        return Optional.of(Files.readString(bootId).strip() + " "
                + new TreeMap<>(Files.readAttributes(file, "unix:dev,ino,ctime")));
    }

    @Override
    public Optional<AutoCloseable> lock(Path file) throws IOException {
        FileChannel channel;
        try {
            channel = ClosedPaths.open(file, StandardOpenOption.WRITE, StandardOpenOption.CREATE);
        } catch (IOException refused) {
            throw translated("write", file, refused);
        }
        FileLock lock = null;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException heldInThisProcess) {
            // Java reports a lock of this process by an exception, and one of another process by null.
        } finally {
            if (lock == null) {
                channel.close();
            }
        }
        return lock == null ? Optional.empty() : Optional.of(channel);
    }
}
