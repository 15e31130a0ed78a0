package io.ottla.controller.driver;

import io.ottla.controller.record.MetadataBatches;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.Sectors;
import io.ottla.storage.segment.SegmentFileName;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The part of the metadata log that can be read before the first damage. Immutable.
 *
 * @param endOffset the offset after the last record of this part
 * @param end a sentence with the file and {@code endOffset}, for error messages
 * @param mayHaveLostItsEnd true if the log is empty or damaged
 * @param damage describes damage in the middle of the log, or a read error; empty when there is none
 * @param wrongEpoch describes the first batch whose epoch cannot be right. The checksum does not cover the epoch
 */
record LogExtent(
        long endOffset, String end, boolean mayHaveLostItsEnd, Optional<String> damage, Optional<String> wrongEpoch) {

    /** Reads the log's segments among the files {@code names} in {@code folder}. Changes nothing. */
    static LogExtent read(Disk disk, Path folder, List<String> names) throws IOException {
        Reader reader = new Reader(disk);
        for (SegmentFileName segment : segmentsIn(names)) {
            reader.read(folder.resolve(segment.toString()), segment.baseOffset());
        }
        if (reader.readError.isPresent()) {
            Sectors.requireReadableFolder(disk, folder);
        }
        return reader.extent(folder);
    }

    /** The log's segments among the files {@code names}, the oldest first. */
    static List<SegmentFileName> segmentsIn(List<String> names) {
        return names.stream()
                .flatMap(name -> SegmentFileName.parse(name).stream())
                .filter(name -> name.kind() == SegmentFileName.Kind.LOG && name.stage() == SegmentFileName.Stage.LIVE)
                .sorted((one, other) -> Long.compare(one.baseOffset(), other.baseOffset()))
                .toList();
    }

    /**
     * Reads the log, and tells two kinds of damage apart:
     *
     * <ul>
     *   <li>The last write is damaged. This is normal after a power failure, and recovery cuts the log there.
     *   <li>An earlier write is damaged. Good records follow, and must not be cut off.
     * </ul>
     *
     * <p>Each write is synced before the next one, so a power failure damages only the last write. All batches of one
     * write have the same timestamp. So if the damaged batch and the batches after it have different timestamps, a
     * later write follows the damaged one.
     */
    private static final class Reader {
        private static final int WINDOW_BYTES = 256 * 1024;

        private final Disk disk;
        private final RecordBatch batch = new RecordBatch();
        /** The timestamps of the damaged batch and of the batches after it. */
        private final Set<Long> timestamps = new HashSet<>();

        private Path currentFile;
        private Path endFile;
        private long endOffset;
        private boolean isEmpty = true;
        private String damage = "";
        /** Describes the first bytes that the disk has not delivered. Such bytes are no sign of a torn write. */
        private Optional<String> readError = Optional.empty();

        private int lastEpoch;
        private Optional<String> wrongEpoch = Optional.empty();
        private ByteBuffer window = ByteBuffer.allocate(0);
        private long windowStart;

        Reader(Disk disk) {
            this.disk = disk;
        }

        LogExtent extent(Path folder) {
            String end = endFile == null
                    ? "The metadata log " + folder.resolve(SegmentFileName.of(0, SegmentFileName.Kind.LOG))
                            + " is missing"
                    : isEmpty
                            ? "The metadata log " + endFile + " has no records"
                            : "The metadata log " + endFile + " ends at offset " + endOffset;
            return new LogExtent(
                    endOffset,
                    end,
                    isEmpty || !damage.isEmpty(),
                    timestamps.size() > 1 && readError.isEmpty()
                            ? Optional.of(
                                    "The metadata log is damaged: " + damage + ", and undamaged batches follow it")
                            : readError,
                    wrongEpoch);
        }

        void read(Path path, long baseOffset) throws IOException {
            currentFile = path;
            if (endFile == null) {
                endOffset = baseOffset;
            }
            if (damage.isEmpty()) {
                endFile = path;
            }
            try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
                window = ByteBuffer.allocate((int) Math.min(WINDOW_BYTES, file.size()))
                        .limit(0);
                windowStart = 0;
                read(path, file);
            }
        }

        private void read(Path path, DiskFile file) throws IOException {
            long sizeBytes = file.size();
            long position = 0;
            while (position < sizeBytes && timestamps.size() < 2) {
                if (isWhole(file, position, sizeBytes)) {
                    addWhole(path);
                    position += batch.sizeInBytes();
                } else {
                    if (damage.isEmpty()) {
                        damage = path + " has no whole batch at position " + position;
                        addTimestampOfDamaged(file, position, sizeBytes);
                    }
                    position++;
                }
            }
        }

        private void addWhole(Path path) {
            if (damage.isEmpty() && batch.baseOffset() != endOffset) {
                damage = path + " continues at offset " + batch.baseOffset() + ", but the log before it ends at "
                        + endOffset;
            }
            if (damage.isEmpty()) {
                checkEpoch(path);
                endOffset = batch.nextOffset();
                isEmpty = false;
            } else {
                timestamps.add(batch.maxTimestamp());
            }
        }

        /** Epochs only rise, and each begins with a control batch. */
        private void checkEpoch(Path path) {
            int epoch = batch.partitionLeaderEpoch();
            boolean mayRise = isEmpty || batch.isControl();
            if (wrongEpoch.isEmpty() && (epoch < lastEpoch || (epoch > lastEpoch && !mayRise))) {
                wrongEpoch = Optional.of("The metadata log is damaged: in " + path + ", epoch " + epoch
                        + " follows epoch " + lastEpoch + " at offset " + endOffset);
            }
            lastEpoch = epoch;
        }

        /**
         * Notes the damaged batch's timestamp if its header looks intact. The header's length must lead to an undamaged
         * batch.
         */
        private void addTimestampOfDamaged(DiskFile file, long position, long sizeBytes) throws IOException {
            if (isFramed(file, position, sizeBytes)) {
                long time = batch.maxTimestamp();
                if (isWhole(file, position + batch.sizeInBytes(), sizeBytes)) {
                    timestamps.add(time);
                }
            }
        }

        /** Tells if there is an undamaged batch at {@code position}, and points {@link #batch} to it. */
        private boolean isWhole(DiskFile file, long position, long sizeBytes) throws IOException {
            if (!isFramed(file, position, sizeBytes)) {
                return false;
            }
            load(file, position, batch.sizeInBytes());
            return batch.isCrcValid();
        }

        /** Tells if the bytes at {@code position} look like the header of a batch that fits into the file. */
        private boolean isFramed(DiskFile file, long position, long sizeBytes) throws IOException {
            if (sizeBytes - position < RecordBatch.HEADER_SIZE) {
                return false;
            }
            load(file, position, RecordBatch.HEADER_SIZE);
            long size = (long) RecordBatch.LENGTH_PREFIX_SIZE + batch.length();
            return batch.magic() == RecordBatch.MAGIC
                    && size >= RecordBatch.HEADER_SIZE
                    && size <= Math.min(sizeBytes - position, 2L * MetadataBatches.BATCH_BYTES_MAX);
        }

        /**
         * Reads {@code count} bytes of the file into the window, unless it has them, and points {@link #batch} to them.
         */
        private void load(DiskFile file, long position, int count) throws IOException {
            if (position < windowStart || position + count > windowStart + window.limit()) {
                if (window.capacity() < count) {
                    window = ByteBuffer.allocate(count);
                }
                window.clear();
                long end = position + Sectors.readUpToError(file, position, window);
                if (window.hasRemaining() && end < file.size()) {
                    noteReadError(end);
                    Sectors.readAround(file, end, window);
                }
                window.flip();
                windowStart = position;
            }
            batch.wrap(window, (int) (position - windowStart));
        }

        private void noteReadError(long position) {
            if (readError.isEmpty()) {
                readError = Optional.of("The metadata log is damaged: the disk cannot read " + currentFile
                        + " at position " + position);
            }
        }
    }
}
