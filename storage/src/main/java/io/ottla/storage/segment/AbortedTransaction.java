package io.ottla.storage.segment;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * An aborted transaction, as the transaction index stores it.
 *
 * <pre>
 *    0 version           int16   0
 *    2 producerId        int64
 *   10 firstOffset       int64   of the transaction on this partition
 *   18 lastOffset        int64   of its marker
 *   26 lastStableOffset  int64   start of the first transaction still open, else lastOffset + 1
 * </pre>
 */
public record AbortedTransaction(long producerId, long firstOffset, long lastOffset, long lastStableOffset) {
    /** Bytes that an entry takes. */
    public static final int SIZE = 34;

    private static final short VERSION = 0;

    /** True if the entry is possible in the index of the segment that begins at {@code baseOffset}. */
    boolean canEndIn(long baseOffset) {
        return producerId >= 0
                && firstOffset >= 0
                && firstOffset <= lastOffset
                && lastOffset >= baseOffset
                && lastStableOffset >= 0
                && lastStableOffset <= lastOffset + 1;
    }

    /** True if the marker is at {@code from} or later, and before {@code to}. */
    boolean endsWithin(long from, long to) {
        return lastOffset >= from && lastOffset < to;
    }

    /** The CRC-32C of the entry. */
    int checksum() {
        ByteBuffer bytes = ByteBuffer.allocate(SIZE);
        put(bytes);
        CRC32C crc = new CRC32C();
        crc.update(bytes.flip());
        return (int) crc.getValue();
    }

    void put(ByteBuffer target) {
        target.putShort(VERSION)
                .putLong(producerId)
                .putLong(firstOffset)
                .putLong(lastOffset)
                .putLong(lastStableOffset);
    }

    /** True if the entry at {@code at} has a version that {@link #read} understands. */
    static boolean isKnownVersion(ByteBuffer source, int at) {
        return source.getShort(at) == VERSION;
    }

    static AbortedTransaction read(ByteBuffer source, int at) {
        return new AbortedTransaction(
                source.getLong(at + 2), source.getLong(at + 10), source.getLong(at + 18), source.getLong(at + 26));
    }

    /** Reads the whole index of the segment with these offsets. Empty if it shows damage. */
    public static Optional<List<AbortedTransaction>> readIndex(ByteBuffer index, long baseOffset, long nextOffset) {
        List<AbortedTransaction> entries = new ArrayList<>();
        for (int at = index.position(); at < index.limit(); at += SIZE) {
            if (index.limit() - at < SIZE || !isKnownVersion(index, at)) {
                return Optional.empty();
            }
            entries.add(read(index, at));
        }
        boolean isSound =
                entries.stream().allMatch(entry -> entry.canEndIn(baseOffset) && entry.lastOffset < nextOffset);
        return isSound ? Optional.of(entries) : Optional.empty();
    }
}
