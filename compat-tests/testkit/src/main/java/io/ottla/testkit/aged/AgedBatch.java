package io.ottla.testkit.aged;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/** An uncompressed record batch whose records have one timestamp. It is the first batch of its producer, if it has one. */
final class AgedBatch {
    private static final int HEADER_BYTES = 61;
    private static final int LENGTH_COUNTS_FROM = 12;
    private static final int CRC_AT = 17;
    private static final int CRC_COVERS_FROM = 21;
    private static final byte MAGIC = 2;
    private static final short TRANSACTIONAL = 0x10;
    private static final short MARKER = 0x30;
    private static final short NONE = -1;

    private record Entry(int length, ByteBuffer key, ByteBuffer value) {}

    private final List<Entry> entries = new ArrayList<>();
    private int sizeBytes = HEADER_BYTES;
    private long producerId = NONE;
    private short attributes;

    static AgedBatch marker(long producerId, boolean commits) {
        AgedBatch marker = new AgedBatch().from(producerId);
        marker.attributes = MARKER;
        // The key has a version and the type, the value a version and the coordinator's epoch.
        marker.add(ByteBuffer.allocate(4).putInt(0, commits ? 1 : 0), ByteBuffer.allocate(6));
        return marker;
    }

    AgedBatch from(long producer) {
        producerId = producer;
        return this;
    }

    AgedBatch inTransaction() {
        attributes = TRANSACTIONAL;
        return this;
    }

    void add(ByteBuffer key, ByteBuffer value) {
        // The attributes, the timestamp's delta and the number of headers take a byte each.
        int length = 3 + varintBytes(entries.size()) + withLength(key.remaining()) + withLength(value.remaining());
        entries.add(new Entry(length, key, value));
        sizeBytes += withLength(length);
    }

    int count() {
        return entries.size();
    }

    int sizeBytes() {
        return sizeBytes;
    }

    void writeTo(ByteBuffer out, long baseOffset, int leaderEpoch, long timestampMs) {
        int start = out.position();
        out.putLong(baseOffset).putInt(sizeBytes - LENGTH_COUNTS_FROM).putInt(leaderEpoch);
        out.put(MAGIC).putInt(0).putShort(attributes).putInt(count() - 1);
        out.putLong(timestampMs).putLong(timestampMs);
        out.putLong(producerId).putShort(producerId == NONE ? NONE : 0);
        out.putInt(producerId == NONE || attributes == MARKER ? NONE : 0).putInt(count());
        for (int i = 0; i < count(); i++) {
            Entry entry = entries.get(i);
            putVarint(out, entry.length).putShort((short) 0);
            putVarint(out, i);
            putVarint(out, entry.key.remaining()).put(entry.key.duplicate());
            putVarint(out, entry.value.remaining()).put(entry.value.duplicate());
            putVarint(out, 0);
        }
        out.putInt(start + CRC_AT, crc(out.slice(start + CRC_COVERS_FROM, sizeBytes - CRC_COVERS_FROM)));
    }

    static int crc(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    private static int withLength(int bytes) {
        return varintBytes(bytes) + bytes;
    }

    private static int varintBytes(int natural) {
        return (Integer.SIZE - Integer.numberOfLeadingZeros(natural)) / 7 + 1;
    }

    private static ByteBuffer putVarint(ByteBuffer out, int natural) {
        int rest = natural << 1;
        for (; rest >= 0x80; rest >>>= 7) {
            out.put((byte) (rest | 0x80));
        }
        return out.put((byte) rest);
    }
}
