package io.ottla.wire.batch;

import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;

/**
 * Reads one large compressed record for {@link RecordInput#nextWithoutValue}. The value and the headers are not kept,
 * so the record need not fit into memory. A few compressed bytes can hold a record as large as the heap.
 */
final class SkippedRecord {
    private final RecordInput in;
    private final long end;

    /** Prepares to read the next record, which has {@code size} bytes. */
    SkippedRecord(RecordInput in, int size) {
        this.in = in;
        this.end = in.position() + size;
    }

    /**
     * Reads the record into {@code frame}.
     *
     * @param keyBytesMax larger keys are skipped
     */
    void read(RecordFrame frame, int keyBytesMax) throws UnpackException {
        in.skipAttributes();
        long timestampDelta = in.readVarlong();
        int offsetDelta = in.readVarint();
        int keySize = in.readNullableSize();
        boolean keepsKey = keySize >= 0 && keySize <= keyBytesMax;
        ByteBuffer key = keepsKey ? in.take(checked(keySize)) : null;
        if (!keepsKey) {
            skip(keySize);
        }
        int valueSize = in.readNullableSize();
        skip(valueSize);
        skipHeaders();
        if (in.position() != end) {
            throw new MalformedMessage(
                    "the parts of a record end " + Math.abs(end - in.position()) + " bytes away from its stated end");
        }
        frame.setSkipped(timestampDelta, offsetDelta, keySize, key, valueSize);
    }

    private void skipHeaders() throws UnpackException {
        int headerCount = in.readVarint();
        if (headerCount < 0 || headerCount > end - in.position()) {
            throw new MalformedMessage(
                    "a record states " + headerCount + " headers in " + (end - in.position()) + " bytes");
        }
        for (int i = 0; i < headerCount; i++) {
            int headerKeySize = in.readVarint();
            if (headerKeySize < 0) {
                throw new MalformedMessage("a header's key states a size of " + headerKeySize + " bytes");
            }
            skip(headerKeySize);
            skip(in.readNullableSize());
        }
    }

    /** Skips a part; a negative size stands for null. */
    private void skip(int size) throws UnpackException {
        if (size > 0) {
            in.skip(checked(size));
        }
    }

    private int checked(int size) {
        if (size > end - in.position()) {
            throw new MalformedMessage("a part of " + size + " bytes does not fit the " + (end - in.position())
                    + " bytes that are left of its record");
        }
        return size;
    }
}
