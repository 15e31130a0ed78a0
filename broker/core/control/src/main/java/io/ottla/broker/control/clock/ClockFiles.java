package io.ottla.broker.control.clock;

import io.ottla.storage.checkpoint.SealedText;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.log.SpaceReserve;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the reading of the clock in the file {@value #FILE_NAME} of each log directory. The file is overwritten in place,
 * which needs no room. It lies within one sector, so a power failure does not tear it.
 */
public final class ClockFiles implements ClockMemory {
    static final String FILE_NAME = "ottla-clock";

    /** Zeros fill up the text, so that the file's size never changes. */
    private static final int FILE_BYTES = 128;

    private static final Logger LOG = LoggerFactory.getLogger(ClockFiles.class);

    private final Disk disk;
    private final List<Path> logDirs;
    private final SpaceReserve reserve;
    private final Executor writer;
    private final Optional<Reading> ofLastRun;

    /** The directories in which this run has written. Their files are not created again, since a volume may be unmounted. */
    private final Set<Path> written = new HashSet<>();

    private volatile boolean isDiskFull;

    /**
     * Reads the files. The earliest reading counts, since it deletes least.
     *
     * @param writer one thread that may wait for the disks
     */
    public ClockFiles(Disk disk, List<Path> logDirs, SpaceReserve reserve, Executor writer) {
        this.disk = disk;
        this.logDirs = logDirs;
        this.reserve = reserve;
        this.writer = writer;
        this.ofLastRun = logDirs.stream()
                .flatMap(dir -> read(disk, dir).stream())
                .min(Comparator.comparingLong(Reading::trustedMs));
    }

    private static Optional<Reading> read(Disk disk, Path dir) {
        try {
            return AtomicFile.read(disk, dir.resolve(FILE_NAME))
                    .flatMap(text ->
                            SealedText.parseSeries(text).lines().stream().findFirst())
                    .map(line -> Stream.of(line.split(" ")).map(Long::valueOf).toList())
                    .map(numbers -> new Reading(numbers.get(0), numbers.get(1), numbers.get(2)));
        } catch (IOException refused) {
            LOG.warn("Could not read {} in {}: {}", FILE_NAME, dir, refused.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public Optional<Reading> ofLastRun() {
        return ofLastRun;
    }

    @Override
    public boolean isDiskFull() {
        return isDiskFull;
    }

    @Override
    public void store(Reading reading) {
        writer.execute(() -> {
            boolean isAnyFull = false;
            for (Path dir : logDirs) {
                isAnyFull |= isFull(dir);
                write(dir, reading);
            }
            isDiskFull = isAnyFull;
        });
    }

    /** A log directory that has filled up accepts records again only well above its reserve. */
    private boolean isFull(Path dir) {
        try {
            Disk.Space space = disk.space(dir);
            return space.usableBytes() <= 2 * reserve.bytesOf(space.totalBytes());
        } catch (IOException unknown) {
            return false;
        }
    }

    private void write(Path dir, Reading reading) {
        ByteBuffer text = ByteBuffer.allocate(FILE_BYTES)
                .put(SealedText.format(
                        List.of(reading.trustedMs() + " " + reading.ownMs() + " " + reading.doubtedForMs())))
                .clear();
        boolean isFirst = !written.contains(dir);
        try (DiskFile file = disk.open(dir.resolve(FILE_NAME), isFirst ? Disk.Mode.CREATE : Disk.Mode.WRITE)) {
            file.write(0, text);
            file.force();
            if (isFirst) {
                disk.forceDirectory(dir);
                written.add(dir);
            }
        } catch (IOException refused) {
            // An older reading only makes the next start more careful. The logs report a failed disk.
            LOG.debug("Could not write {} in {}", FILE_NAME, dir, refused);
        }
    }
}
