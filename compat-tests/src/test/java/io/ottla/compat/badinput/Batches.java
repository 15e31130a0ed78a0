package io.ottla.compat.badinput;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.internals.Crc32C;

/** Makes valid and faulty record batches. The constants are the positions of the fields in a batch of format 2. */
final class Batches {
    static final int BASE_OFFSET = 0;
    static final int LENGTH = 8;
    static final int MAGIC = 16;
    static final int CRC = 17;
    static final int ATTRIBUTES = 21;
    static final int LAST_OFFSET_DELTA = 23;
    static final int PRODUCER_ID = 43;
    static final int PRODUCER_EPOCH = 51;
    static final int BASE_SEQUENCE = 53;
    static final int COUNT = 57;
    static final int RECORDS = 61;

    private Batches() {}

    static ByteBuffer good(CompressionType compression, int count) {
        SimpleRecord[] records = IntStream.range(0, count)
                .mapToObj(i -> new SimpleRecord(1_700_000_000_000L + i, bytes("key " + i), bytes("value " + i)))
                .toArray(SimpleRecord[]::new);
        return copy(MemoryRecords.withRecords(Compression.of(compression).build(), records)
                .buffer());
    }

    /** A batch with one record whose value repeats itself. */
    static ByteBuffer oneRecord(CompressionType compression) {
        SimpleRecord record = new SimpleRecord(1_700_000_000_000L, bytes("k"), bytes("some value ".repeat(20)));
        return copy(MemoryRecords.withRecords(Compression.of(compression).build(), record)
                .buffer());
    }

    /** A transaction marker, which only a coordinator may write. */
    static ByteBuffer endOfTransaction() {
        return copy(MemoryRecords.withEndTransactionMarker(
                        1000L, (short) 0, new EndTransactionMarker(ControlRecordType.COMMIT, 0))
                .buffer());
    }

    /** A copy of {@code batch} after {@code change}, with the right checksum. */
    static ByteBuffer changed(ByteBuffer batch, Consumer<ByteBuffer> change) {
        ByteBuffer changed = copy(batch);
        change.accept(changed);
        changed.putInt(CRC, (int) Crc32C.compute(changed, ATTRIBUTES, changed.limit() - ATTRIBUTES));
        return changed;
    }

    static ByteBuffer concatenated(ByteBuffer first, ByteBuffer second) {
        ByteBuffer both = ByteBuffer.allocate(first.remaining() + second.remaining());
        return both.put(first.duplicate()).put(second.duplicate()).flip();
    }

    static ByteBuffer copy(ByteBuffer batch) {
        ByteBuffer copy = ByteBuffer.allocate(batch.remaining());
        return copy.put(batch.duplicate()).flip();
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
