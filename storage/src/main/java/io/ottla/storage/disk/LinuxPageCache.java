package io.ottla.storage.disk;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Keeps history within a share of Linux's page cache. The kernel alone would prefer it to fresh records, since it is
 * read twice: to check it, and to send it. The oldest chunk goes first, so a second reader still finds the newer ones.
 * Nothing native is loaded before the first use.
 */
final class LinuxPageCache implements PageCache {
    /** Limits the heap to a few megabytes. */
    private static final int CHUNKS_MAX = 16_384;

    /** The entries of about a thousand segments. Loading more for each roll would cost more than it saves. */
    private static final int NAMES_MAX = 4_096;

    private static final int PAGE_BYTES = 4_096;

    private final Volumes volumes;
    private final LongSupplier historyBytesMax;
    private final LongSupplier steadyMs;
    private final Queue<Chunk> history = new ConcurrentLinkedQueue<>();
    private final AtomicInteger chunks = new AtomicInteger();

    /** 0 before the first chunk. */
    private volatile int chunksMax;

    private record Chunk(Path file, long position, long usedMs) {}

    /** Asks the kernel of this machine. */
    static class ThisKernel implements Volumes.Kernel {
        @Override
        public String typeOf(Path folder) throws IOException {
            return Files.getFileStore(folder).type();
        }

        @Override
        public boolean lacks(Path file, long from, long to) {
            return MappedPages.lacks(file, from, to);
        }
    }

    LinuxPageCache(LongSupplier historyBytesMax, LongSupplier steadyMs) {
        this(historyBytesMax, steadyMs, new ThisKernel());
    }

    LinuxPageCache(LongSupplier historyBytesMax, LongSupplier steadyMs, Volumes.Kernel kernel) {
        this.volumes = new Volumes(kernel);
        this.historyBytesMax = historyBytesMax;
        this.steadyMs = steadyMs;
    }

    @Override
    public boolean canTell() {
        return true;
    }

    @Override
    public boolean lacks(Path file, long from, long to) {
        return from < to && volumes.lacks(file, from, to);
    }

    @Override
    public void loadEnd(Path file, int bytes) {
        try (FileChannel channel = FileChannel.open(file)) {
            long size = channel.size();
            ByteBuffer oneByte = ByteBuffer.allocate(1);
            for (long at = Math.max(0, size - bytes) / PAGE_BYTES * PAGE_BYTES; at < size; at += PAGE_BYTES) {
                channel.read(oneByte.clear(), at);
            }
        } catch (IOException goneOrBroken) {
            // The log reports a failure when it uses the file.
        }
    }

    @Override
    public void evict(Path file, long from, long to) {
        // For Linux, a length of 0 means the rest of the file.
        if (from < to) {
            PageAdvice.evictInAnyCase(file, from, to - from);
        }
    }

    @Override
    public void loadNames(Path folder) {
        try (Stream<Path> names = Files.list(folder)) {
            names.limit(NAMES_MAX).forEach(name -> {});
        } catch (IOException | UncheckedIOException goneOrBroken) {
            // The log reports a failure when it uses the folder.
        }
    }

    @Override
    public AdvisedFile advised(Path file) {
        return new LinuxFile(file);
    }

    private final class LinuxFile implements AdvisedFile {
        private final Path file;
        private final KeptDescriptor descriptor;

        LinuxFile(Path file) {
            this.file = file;
            this.descriptor = new KeptDescriptor(file);
        }

        @Override
        public void startWriteback(long from, long to) {
            if (!volumes.isOnOverlay(file)) {
                descriptor.use(open -> PageAdvice.startWriteback(open, from, to - from));
                return;
            }
            // Mapped pages count as the process's memory, so only a chunk is mapped at a time.
            for (long position = from; position < to; position += CHUNK_BYTES) {
                PageAdvice.startWritebackOnOverlay(file, position, Math.min(CHUNK_BYTES, to - position));
            }
        }

        @Override
        public void wroteHistory(long from, long to) {
            if (PageCache.completesChunk(from, to)) {
                startWriteback(startOfChunk(from), startOfChunk(to));
                readHistory(file, from, to);
            }
        }

        @Override
        public void close() {
            descriptor.close();
        }
    }

    @Override
    public void readHistory(Path file, long from, long to) {
        for (long position = startOfChunk(from); position < startOfChunk(to); position += CHUNK_BYTES) {
            history.add(new Chunk(file, position, steadyMs.getAsLong()));
            chunks.incrementAndGet();
            // Two for one, so that an excess shrinks and no call takes long.
            evictOneIfDue();
            evictOneIfDue();
        }
    }

    private void evictOneIfDue() {
        if (chunksMax == 0) {
            chunksMax = Math.clamp(historyBytesMax.getAsLong() / CHUNK_BYTES, 1, CHUNKS_MAX);
        }
        Chunk oldest = history.peek();
        if (chunks.get() > chunksMax
                && oldest != null
                && steadyMs.getAsLong() - oldest.usedMs() >= TRUSTED_MS
                && history.remove(oldest)) {
            chunks.decrementAndGet();
            PageAdvice.evict(oldest.file(), oldest.position(), CHUNK_BYTES);
        }
    }

    private static long startOfChunk(long position) {
        return position - position % CHUNK_BYTES;
    }
}
