package io.ottla.wire.batch;

import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;

/**
 * Reads offsets, timestamps and keys of a batch's records, but not their values and headers. This takes little memory,
 * whatever size a compressed batch unpacks to. For use by one thread.
 *
 * <pre>{@code
 * try (RecordScan records = RecordScan.open(batch, unpackedBytesMax, keyBytesMax)) {
 *     while (records.advance()) {
 *         use(records.offset(), records.key());
 *     }
 * }
 * }</pre>
 *
 * <p>A scan finds the same errors as a {@link RecordReader}.
 */
public final class RecordScan implements TimedRecords {
    private final RecordInput bytes;
    private final int keyBytesMax;
    private final RecordFrame frame = new RecordFrame();
    private final int recordCount;
    private final long baseOffset;
    private final long baseTimestamp;
    private final long appendTime;
    private final boolean stampedByBroker;
    private int recordsRead;

    private RecordScan(RecordBatch batch, RecordInput bytes, int keyBytesMax) {
        this.bytes = bytes;
        this.keyBytesMax = keyBytesMax;
        this.recordCount = batch.recordCount();
        this.baseOffset = batch.baseOffset();
        this.baseTimestamp = batch.baseTimestamp();
        this.appendTime = batch.maxTimestamp();
        this.stampedByBroker = batch.timestampType() == TimestampType.LOG_APPEND_TIME;
    }

    /**
     * Opens a batch of format v2, which must be complete in its buffer.
     *
     * @param unpackedBytesMax the limit for the unpacked size of a compressed batch; a larger one is malformed
     * @param keyBytesMax {@link #key} may be null for larger keys of a compressed batch
     */
    public static RecordScan open(RecordBatch batch, int unpackedBytesMax, int keyBytesMax) {
        if (batch.magic() != RecordBatch.MAGIC) {
            throw new MalformedMessage("messages of the legacy format v" + batch.magic() + " cannot be read");
        }
        if (batch.recordCount() < 0) {
            throw new MalformedMessage("a batch states " + batch.recordCount() + " records");
        }
        try {
            return new RecordScan(batch, new RecordInput(batch, unpackedBytesMax), keyBytesMax);
        } catch (UnpackException e) {
            throw new MalformedMessage(e.getMessage(), e);
        }
    }

    @Override
    public boolean advance() {
        if (!hasNext()) {
            return false;
        }
        try {
            bytes.nextWithoutValue(frame, keyBytesMax);
            checkEnd();
        } catch (UnpackException e) {
            throw new MalformedMessage(e.getMessage(), e);
        }
        return true;
    }

    @Override
    public long offset() {
        return baseOffset + frame.offsetDelta();
    }

    @Override
    public long timestamp() {
        return stampedByBroker ? appendTime : baseTimestamp + frame.timestampDelta();
    }

    public boolean hasKey() {
        return frame.hasKey();
    }

    /**
     * The key; null if the record has none, or if it was too large to keep. The scan never overwrites it. In an
     * uncompressed batch, the key is a slice of the batch's buffer.
     */
    public ByteBuffer key() {
        return frame.key();
    }

    /** The size of the key in bytes, even if it was too large to keep; negative if the record has none. */
    public int keySize() {
        return frame.keySize();
    }

    /** The size of the value in bytes; negative if the record has none. */
    public int valueSize() {
        return frame.valueSize();
    }

    public boolean hasValue() {
        return frame.hasValue();
    }

    @Override
    public int unpackedBytes() {
        return bytes.unpackedBytes();
    }

    boolean hasNext() {
        return recordsRead < recordCount;
    }

    /** For {@link RecordReader}: reads the next record with its value and headers. The record must exist. */
    BatchRecord next() {
        try {
            bytes.next(frame);
            checkEnd();
        } catch (UnpackException e) {
            throw new MalformedMessage(e.getMessage(), e);
        }
        return new BatchRecord(offset(), timestamp(), frame.key(), frame.value(), frame.headers());
    }

    private void checkEnd() throws UnpackException {
        recordsRead++;
        if (recordsRead == recordCount && !bytes.isAtEnd()) {
            throw new MalformedMessage("a batch holds more than the " + recordCount + " records it states");
        }
    }

    @Override
    public void close() {
        bytes.close();
    }
}
