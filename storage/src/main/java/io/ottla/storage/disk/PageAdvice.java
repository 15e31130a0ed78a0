package io.ottla.storage.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives Linux advice about the pages of a file. Only {@link #evictInAnyCase} works unless native access is enabled, so
 * an embedded broker usually causes no warning. No call waits for a writeback: that would take its error away from a later {@link Fsync}.
 */
final class PageAdvice {
    // The values of amd64 and aarch64.
    private static final int O_RDONLY_CLOEXEC = 0x80000;
    private static final int POSIX_FADV_DONTNEED = 4;
    private static final int SYNC_FILE_RANGE_WRITE = 2;
    private static final int MADV_POPULATE_READ = 22;

    private static final Logger LOG = LoggerFactory.getLogger(PageAdvice.class);
    private static final Optional<PageAdvice> LINKED = CLibrary.isAllowed() ? link() : Optional.empty();

    private final MethodHandle open;
    private final MethodHandle close;
    private final MethodHandle fadvise;
    private final MethodHandle syncRange;
    private final MethodHandle madvise;

    /** Links at its first use, at which Java warns of the native access unless that is enabled. */
    private static final class LateLink {
        static final Optional<PageAdvice> LINKED = PageAdvice.LINKED.or(PageAdvice::link);

        static {
            if (LINKED.isEmpty()) {
                LOG.warn("This Java cannot evict the pages of a failed fsync, so ext4 may lose their records."
                        + " Start the broker with --enable-native-access, or remount the volume after such a failure");
            }
        }

        private LateLink() {}
    }

    private PageAdvice() throws NoSuchMethodException {
        open = CLibrary.function("open", ADDRESS, JAVA_INT);
        close = CLibrary.function("close", JAVA_INT);
        fadvise = CLibrary.function("posix_fadvise", JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
        syncRange = CLibrary.function("sync_file_range", JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_INT);
        madvise = CLibrary.function("madvise", ADDRESS, JAVA_LONG, JAVA_INT);
    }

    private static Optional<PageAdvice> link() {
        try {
            return List.of("amd64", "aarch64").contains(System.getProperty("os.arch"))
                    ? Optional.of(new PageAdvice())
                    : Optional.empty();
        } catch (NoSuchMethodException
                | UnsupportedOperationException
                | IllegalCallerException
                | LinkageError missing) {
            LOG.debug("This Java cannot advise the page cache", missing);
            return Optional.empty();
        }
    }

    /** Opens a file anew, since Java does not tell a channel's descriptor. Negative if the file is gone by now. */
    static int open(Path file) {
        return LINKED.isEmpty() ? -1 : LINKED.get().descriptorOf(file);
    }

    private int descriptorOf(Path file) {
        try (Arena arena = Arena.ofConfined()) {
            return (int) open.invoke(arena.allocateFrom(file.toString()), O_RDONLY_CLOEXEC);
        } catch (Throwable refused) {
            LOG.debug("Could not open {} to advise the page cache", file, refused);
            return -1;
        }
    }

    static void close(int descriptor) {
        LINKED.ifPresent(linux -> linux.release(descriptor));
    }

    private void release(int descriptor) {
        try {
            close.invoke(descriptor);
        } catch (Throwable refused) {
            LOG.debug("Could not close the descriptor {}", descriptor, refused);
        }
    }

    /** Evicts the clean pages of a range. Dirty ones stay. */
    static void evict(Path file, long position, long bytes) {
        LINKED.ifPresent(linux -> linux.evictRange(file, position, bytes));
    }

    /** Like {@link #evict}, for pages whose records would otherwise be lost. That is worth Java's warning. */
    static void evictInAnyCase(Path file, long position, long bytes) {
        LateLink.LINKED.ifPresent(linux -> linux.evictRange(file, position, bytes));
    }

    private void evictRange(Path file, long position, long bytes) {
        int descriptor = descriptorOf(file);
        if (descriptor >= 0) {
            call(fadvise, descriptor, position, bytes, POSIX_FADV_DONTNEED);
            release(descriptor);
        }
    }

    /** Waits only while the disk's queue is full. */
    static void startWriteback(int descriptor, long position, long bytes) {
        call(LINKED.orElseThrow().syncRange, descriptor, position, bytes, SYNC_FILE_RANGE_WRITE);
    }

    /**
     * Like {@link #startWriteback}, for overlayfs, which does not pass {@code sync_file_range} on to the real file. It
     * does pass on the advice to evict, which starts the writeback too. The pages are mapped meanwhile, since Linux
     * evicts no mapped page. Does nothing before Linux 5.14.
     *
     * @param position a multiple of the page size
     */
    static void startWritebackOnOverlay(Path file, long position, long bytes) {
        LINKED.ifPresent(linux -> MappedPages.with(file, position, position + bytes, mapping -> {
            boolean isMapped = (int) linux.madvise.invoke(mapping, bytes, MADV_POPULATE_READ) == 0;
            if (isMapped) {
                evict(file, position, bytes);
            }
            return isMapped;
        }));
    }

    private static void call(MethodHandle function, int descriptor, long position, long bytes, int flag) {
        try {
            function.invoke(descriptor, position, bytes, flag);
        } catch (Throwable refused) {
            LOG.debug("Could not advise the page cache", refused);
        }
    }
}
