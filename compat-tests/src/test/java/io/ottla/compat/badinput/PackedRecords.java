package io.ottla.compat.badinput;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.IntUnaryOperator;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.DefaultRecord;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;

/**
 * Makes a compressed batch in three steps: the records, their packed bytes, and the batch. A test can damage the result
 * of each step. The header always states {@code count} records, and has the right length and CRC.
 */
record PackedRecords(CompressionType codec, int count) {
    private static final int TEXT_REPEATS = 10;

    ByteBuffer good() {
        return batch(packed());
    }

    /** The packed bytes of the good batch. */
    byte[] packed() {
        return pack(unpacked());
    }

    /** The records of the good batch. */
    byte[] unpacked() {
        return records(count, index -> index);
    }

    /** A batch that really holds {@code actualCount} records. */
    ByteBuffer holding(int actualCount) {
        return batch(pack(records(actualCount, index -> index)));
    }

    ByteBuffer withOffsets(IntUnaryOperator offsetOfIndex) {
        return batch(pack(records(count, offsetOfIndex)));
    }

    /** A batch whose packed bytes are cut off, or filled up with zeros. */
    ByteBuffer withPackedSize(IntUnaryOperator newSize) {
        return batch(resized(packed(), newSize));
    }

    /** A batch whose records are cut off, or filled up with zeros, before they are packed. */
    ByteBuffer withUnpackedSize(IntUnaryOperator newSize) {
        return batch(pack(resized(records(count, index -> index), newSize)));
    }

    static String value(int index) {
        return ("value " + index + " ").repeat(TEXT_REPEATS);
    }

    private static byte[] resized(byte[] bytes, IntUnaryOperator newSize) {
        return Arrays.copyOf(bytes, newSize.applyAsInt(bytes.length));
    }

    private static byte[] records(int count, IntUnaryOperator offsetOfIndex) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            for (int index = 0; index < count; index++) {
                ByteBuffer key = StandardCharsets.UTF_8.encode("key " + index);
                ByteBuffer value = StandardCharsets.UTF_8.encode(value(index));
                DefaultRecord.writeTo(out, offsetOfIndex.applyAsInt(index), 0, key, value, Record.EMPTY_HEADERS);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private byte[] pack(byte[] records) {
        ByteBufferOutputStream sink = new ByteBufferOutputStream(records.length);
        try (OutputStream out = Compression.of(codec).build().wrapForOutput(sink, RecordBatch.MAGIC_VALUE_V2)) {
            out.write(records);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] packed = new byte[sink.position()];
        sink.buffer().get(0, packed);
        return packed;
    }

    ByteBuffer batch(byte[] packed) {
        ByteBuffer header = Batches.good(codec, 1).limit(Batches.RECORDS);
        return Batches.changed(Batches.concatenated(header, ByteBuffer.wrap(packed)), batch -> {
            batch.putInt(Batches.LENGTH, batch.limit() - Batches.LENGTH - Integer.BYTES);
            batch.putInt(Batches.COUNT, count);
            batch.putInt(Batches.LAST_OFFSET_DELTA, count - 1);
        });
    }
}
