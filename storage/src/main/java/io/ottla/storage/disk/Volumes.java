package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Learns how the file system of each log directory uses Linux's page cache. A directory is examined once, when one of
 * its files is first asked about. Any thread may call it.
 */
final class Volumes {
    static final String OVERLAY = "overlay";

    /**
     * The file systems on which a question takes microseconds. Opening and mapping a file on NFS waits for the server,
     * and first writes the file's dirty pages. ZFS has a cache of its own.
     */
    private static final Set<String> WITH_QUICK_ANSWERS =
            Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "bcachefs", "f2fs", "tmpfs", OVERLAY);

    private final Kernel kernel;
    private final Map<Path, String> types = new ConcurrentHashMap<>();
    private final Map<Path, Boolean> showPages = new ConcurrentHashMap<>();

    /** The questions to Linux. Tests imitate other file systems by it. */
    interface Kernel {
        /** The type of a folder's file system, such as {@code ext4}. */
        String typeOf(Path folder) throws IOException;

        /** See {@link PageCache#lacks}. */
        boolean lacks(Path file, long from, long to);
    }

    Volumes(Kernel kernel) {
        this.kernel = kernel;
    }

    /** Like {@link PageCache#lacks}, and false on a volume where the question is slow or its answer is wrong. */
    boolean lacks(Path file, long from, long to) {
        return isOf(WITH_QUICK_ANSWERS::contains, file) && showsPages(file, to - 1) && kernel.lacks(file, from, to);
    }

    boolean isOnOverlay(Path file) {
        return isOf(OVERLAY::equals, file);
    }

    private boolean isOf(Predicate<String> isWanted, Path file) {
        Path logDir = logDirOf(file);
        String type = types.get(logDir);
        if (type == null) {
            try {
                type = kernel.typeOf(logDir);
            } catch (IOException unknown) {
                type = "";
            }
            types.put(logDir, type);
        }
        return isWanted.test(type);
    }

    /**
     * False if a page is missing just after a read, as on an overlay above ZFS. The first call for a log directory
     * reads one byte, and so may wait for the disk once.
     */
    private boolean showsPages(Path file, long position) {
        Path logDir = logDirOf(file);
        if (!showPages.containsKey(logDir) && readByte(file, position)) {
            showPages.put(logDir, !kernel.lacks(file, position, position + 1));
        }
        return showPages.getOrDefault(logDir, false);
    }

    private static boolean readByte(Path file, long position) {
        try (FileChannel channel = FileChannel.open(file)) {
            return channel.read(ByteBuffer.allocate(1), position) == 1;
        } catch (IOException goneOrBroken) {
            return false;
        }
    }

    /** The files lie in the folders of partitions. */
    private static Path logDirOf(Path file) {
        Path folder = file.toAbsolutePath().getParent();
        return folder.getParent() == null ? folder : folder.getParent();
    }
}
