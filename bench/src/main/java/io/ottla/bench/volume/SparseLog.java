package io.ottla.bench.volume;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.zip.CRC32C;
import org.apache.kafka.common.TopicPartition;

/**
 * The recipe for a log in sparse files, as a clean stop leaves it. Each batch has one offset, and is larger than {@code
 * index.interval.bytes}. So each batch but the first of a segment has an entry in both indexes.
 *
 * @param endMs the time of the last record. The records are spread evenly over the {@link #AGE} before it
 */
record SparseLog(TopicPartition partition, ZeroBatch batch, long endOffset, int segmentBytes, long endMs) {
    static final Duration AGE = Duration.ofDays(7);

    private static final int OFFSET_ENTRY_BYTES = 8;
    private static final int TIME_ENTRY_BYTES = 12;

    long sizeBytes() {
        return endOffset * batch.sizeBytes();
    }

    long segments() {
        return segmentsFrom(0);
    }

    long segmentsFrom(long baseOffset) {
        return Math.ceilDiv(endOffset - baseOffset, batchesPerSegment());
    }

    long timestampOf(long offset) {
        return endMs - (endOffset - 1 - offset) * stepMs();
    }

    /** The first offset whose timestamp is this one or later. */
    long offsetAt(long timestampMs) {
        return Math.max(0, endOffset - 1 - (endMs - timestampMs) / stepMs());
    }

    /** The base offset of the segment with this offset. */
    long baseOffsetOf(long offset) {
        return offset - offset % batchesPerSegment();
    }

    private long stepMs() {
        return AGE.toMillis() / endOffset;
    }

    private int batchesPerSegment() {
        return segmentBytes / batch.sizeBytes();
    }

    /** Replaces the files of the partition's empty log. */
    void writeTo(Path dataFolder) throws IOException {
        Path folder = dataFolder.resolve(partition.toString());
        Files.deleteIfExists(folder.resolve("segment-list"));
        for (long baseOffset = 0; baseOffset < endOffset; baseOffset += batchesPerSegment()) {
            int batches = (int) Math.min(batchesPerSegment(), endOffset - baseOffset);
            writeBatches(file(folder, baseOffset, "log"), baseOffset, batches);
            writeIndexes(folder, baseOffset, batches);
            Files.write(file(folder, baseOffset + batches, "snapshot"), snapshotWithoutProducers());
        }
        Files.writeString(folder.resolve("leader-epoch-checkpoint"), "0\n1\n0 0\n");
    }

    private void writeBatches(Path segment, long baseOffset, int batches) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
            file.setLength((long) batches * batch.sizeBytes());
            for (long i = 0; i < batches; i++) {
                file.seek(i * batch.sizeBytes());
                file.write(
                        batch.head(baseOffset + i, timestampOf(baseOffset + i)).array());
            }
        }
    }

    /** A closed segment has an entry for its last batch in the time index, even if that is its only batch. */
    private void writeIndexes(Path folder, long baseOffset, int batches) throws IOException {
        ByteBuffer offsets = ByteBuffer.allocate((batches - 1) * OFFSET_ENTRY_BYTES);
        for (int i = 1; i < batches; i++) {
            offsets.putInt(i).putInt(i * batch.sizeBytes());
        }
        int first = Math.min(1, batches - 1);
        ByteBuffer times = ByteBuffer.allocate((batches - first) * TIME_ENTRY_BYTES);
        for (int i = first; i < batches; i++) {
            times.putLong(timestampOf(baseOffset + i)).putInt(i);
        }
        Files.write(file(folder, baseOffset, "index"), offsets.array());
        Files.write(file(folder, baseOffset, "timeindex"), times.array());
    }

    /** A version, the CRC of the rest, and the count 0. */
    private static byte[] snapshotWithoutProducers() {
        CRC32C crc = new CRC32C();
        crc.update(new byte[Integer.BYTES]);
        return ByteBuffer.allocate(10)
                .putShort((short) 1)
                .putInt((int) crc.getValue())
                .array();
    }

    private static Path file(Path folder, long offset, String suffix) {
        return folder.resolve(String.format(Locale.ROOT, "%020d.%s", offset, suffix));
    }
}
