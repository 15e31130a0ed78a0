package io.ottla.bench.volume;

import io.ottla.compat.accidents.StoredLog;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** The segments of one replica, read by Kafka's code. A read fails if the broker replaces a segment meanwhile. */
record ReplicaFiles(Path folder) {
    long sizeBytes() throws IOException {
        return Files.exists(folder)
                ? segments().stream().mapToLong(file -> file.toFile().length()).sum()
                : 0;
    }

    /** The keys that have a value after a replay of the whole log. Negative ones are left out. */
    BitSet liveKeys() throws IOException {
        BitSet keys = new BitSet();
        for (Path segment : segments()) {
            for (var record : read(segment).records()) {
                int key = Math.toIntExact(record.key().getLong());
                if (key >= 0) {
                    keys.set(key, record.hasValue());
                }
            }
        }
        return keys;
    }

    /** The keys of the oldest records. */
    List<Long> firstKeys(int count) throws IOException {
        List<Long> keys = new ArrayList<>();
        for (Iterator<Path> files = segments().iterator(); keys.size() < count; ) {
            read(files.next()).records().forEach(record -> keys.add(record.key().getLong()));
        }
        return keys.subList(0, count);
    }

    /** Flips a bit in the middle of the second segment, and returns the first offset of the damaged batch. */
    long flipBit() throws IOException {
        Path segment = segments().get(1);
        MemoryRecords records = read(segment);
        int end = 0;
        for (RecordBatch batch : records.batches()) {
            end += batch.sizeInBytes();
            if (end > records.sizeInBytes() / 2) {
                int position = end - batch.sizeInBytes() / 2;
                try (RandomAccessFile file = new RandomAccessFile(segment.toFile(), "rw")) {
                    file.seek(position);
                    file.write(records.buffer().get(position) ^ 1);
                }
                return batch.baseOffset();
            }
        }
        throw new IOException(segment + " is empty");
    }

    /** True if a batch begins at this offset, and has the right CRC. */
    boolean hasSoundBatch(long baseOffset) throws IOException {
        for (Path segment : segments().reversed()) {
            if (baseOffset(segment) <= baseOffset) {
                return StreamSupport.stream(read(segment).batches().spliterator(), false)
                        .anyMatch(batch -> batch.baseOffset() == baseOffset && batch.isValid());
            }
        }
        return false;
    }

    /** True if the closed segments before this offset are at least as large as those after it. */
    boolean isHalfClean(long cleanedOffset) throws IOException {
        return segments().reversed().stream()
                        .skip(1)
                        .mapToLong(file -> (baseOffset(file) < cleanedOffset ? 1 : -1)
                                * file.toFile().length())
                        .sum()
                >= 0;
    }

    /** Counts the files only as far as needed, since the folder may be huge. */
    boolean hasMoreFilesThan(int count) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.skip(count).findAny().isPresent();
        }
    }

    private List<Path> segments() throws IOException {
        return new StoredLog(folder).segments();
    }

    private static long baseOffset(Path segment) {
        return Long.parseLong(segment.getFileName().toString().replace(".log", ""));
    }

    private static MemoryRecords read(Path segment) throws IOException {
        return MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(segment)));
    }
}
