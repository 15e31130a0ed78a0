package io.ottla.storage.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;

/**
 * Reads a real file that has given an I/O error. Any thread may call it.
 *
 * <ul>
 *   <li>It reads past the page cache. Linux reads ahead into pages of up to 2 MB, and one bad sector fails its whole page.
 *   <li>It remembers a bad sector for a multiple of the time that the error has taken. A disk may retry for seconds, and a
 *       repair passes the sector a dozen times. A quick error is forgotten at once, since it may pass.
 * </ul>
 */
final class CarefulReads {
    private static final int SECTOR_BYTES = 4096;
    private static final int BLOCK_BYTES = 128 << 10;
    private static final int MEMORY_PER_WAIT = 30;
    private static final long MEMORY_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);
    private static final long WARNING_NANOS = TimeUnit.MINUTES.toNanos(1);

    private static final ThreadLocal<ByteBuffer> BLOCK = ThreadLocal.withInitial(
            () -> ByteBuffer.allocateDirect(BLOCK_BYTES + SECTOR_BYTES).alignedSlice(SECTOR_BYTES));

    private final LongSupplier nanos;
    private final Map<Object, Suspect> suspects = new ConcurrentHashMap<>();
    private final AtomicLong warnAtNanos;

    /** @param identity tells the file from a later one with the same path, such as a repaired segment */
    record OpenFile(Path path, FileChannel channel, Object identity) {
        static OpenFile of(Path path, FileChannel channel) {
            return new OpenFile(path, channel, identityOf(path).orElse(channel));
        }
    }

    /** @param badSectors their positions */
    private record Suspect(NavigableSet<Long> badSectors, long untilNanos) {}

    CarefulReads(LongSupplier nanos) {
        this.nanos = nanos;
        this.warnAtNanos = new AtomicLong(nanos.getAsLong());
    }

    /** True if the file has had an error so lately that it should not be read through the page cache. */
    boolean isSuspect(OpenFile file) {
        if (suspects.isEmpty()) {
            return false;
        }
        long nowNanos = nanos.getAsLong();
        suspects.values().removeIf(suspect -> nowNanos - suspect.untilNanos() > 0);
        return suspects.containsKey(file.identity());
    }

    /** A write may have replaced a bad sector. A new file may also have the identity of a deleted one. */
    void noteWritten(OpenFile file) {
        if (!suspects.isEmpty()) {
            suspects.remove(file.identity());
        }
    }

    /** Like {@link DiskFile#read}. After an exception, the target has exactly the bytes before the bad sector. */
    void read(OpenFile file, long position, ByteBuffer target) throws IOException {
        Optional<FileChannel> direct = openDirect(file);
        try {
            read(file, direct.orElse(file.channel()), position, target);
        } finally {
            if (direct.isPresent()) {
                direct.get().close();
            }
        }
    }

    private void read(OpenFile file, FileChannel channel, long position, ByteBuffer target) throws IOException {
        int stepBytes = BLOCK_BYTES;
        long next = position;
        while (target.hasRemaining()) {
            int skipped = (int) (next % SECTOR_BYTES);
            long start = next - skipped;
            long wanted = Math.ceilDiv((long) skipped + target.remaining(), SECTOR_BYTES) * SECTOR_BYTES;
            int bytes = (int) Math.min(Math.min(wanted, stepBytes), bytesBeforeBadSector(file, start));
            if (bytes == 0) {
                throw new IOException(file.path() + " has a bad sector at position " + start);
            }
            ByteBuffer block = BLOCK.get().clear().limit(bytes);
            long beganNanos = nanos.getAsLong();
            try {
                if (channel.read(block, start) <= skipped) {
                    return;
                }
                int count = Math.min(block.position() - skipped, target.remaining());
                target.put(block.slice(skipped, count));
                next += count;
            } catch (IOException refused) {
                if (!Sectors.isReadError(refused)) {
                    throw refused;
                }
                if (bytes == SECTOR_BYTES) {
                    remember(file, start, beganNanos, refused);
                    throw refused;
                }
                stepBytes = SECTOR_BYTES;
            }
        }
    }

    private long bytesBeforeBadSector(OpenFile file, long position) {
        return Optional.ofNullable(suspects.get(file.identity()))
                .map(suspect -> suspect.badSectors().ceiling(position))
                .map(bad -> bad - position)
                .orElse(Long.MAX_VALUE);
    }

    private void remember(OpenFile file, long position, long beganNanos, IOException error) {
        long nowNanos = nanos.getAsLong();
        long untilNanos = nowNanos + Math.min(MEMORY_PER_WAIT * (nowNanos - beganNanos), MEMORY_NANOS_MAX);
        suspects.compute(file.identity(), (identity, known) -> {
            NavigableSet<Long> sectors = known == null ? new ConcurrentSkipListSet<>() : known.badSectors();
            sectors.add(position);
            return new Suspect(sectors, known == null ? untilNanos : Math.max(untilNanos, known.untilNanos()));
        });
        long dueNanos = warnAtNanos.get();
        if (nowNanos - dueNanos >= 0 && warnAtNanos.compareAndSet(dueNanos, nowNanos + WARNING_NANOS)) {
            // Each open file loads this class, even in a program that has not set up its logging.
            LoggerFactory.getLogger(CarefulReads.class)
                    .warn("The disk cannot read {} at position {}: {}", file.path(), position, RefusalReason.of(error));
        }
    }

    /** Empty if the file system has no direct reads of single sectors, or the path now leads to another file. */
    private static Optional<FileChannel> openDirect(OpenFile file) throws IOException {
        FileChannel direct;
        try {
            if (Files.getFileStore(file.path()).getBlockSize() > SECTOR_BYTES) {
                return Optional.empty();
            }
            direct = FileChannel.open(file.path(), StandardOpenOption.READ, directOption());
        } catch (IOException | UnsupportedOperationException | ReflectiveOperationException unavailable) {
            return Optional.empty();
        }
        if (identityOf(file.path()).filter(file.identity()::equals).isEmpty()) {
            direct.close();
            return Optional.empty();
        }
        return Optional.of(direct);
    }

    /** The option lies in the module {@code jdk.unsupported}, which a runtime may lack. */
    private static OpenOption directOption() throws ReflectiveOperationException {
        return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                .getField("DIRECT")
                .get(null);
    }

    private static Optional<Object> identityOf(Path path) {
        try {
            return Optional.ofNullable(
                    Files.readAttributes(path, BasicFileAttributes.class).fileKey());
        } catch (IOException gone) {
            return Optional.empty();
        }
    }
}
