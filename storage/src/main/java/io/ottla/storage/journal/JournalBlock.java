package io.ottla.storage.journal;

import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.Sectors;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The bytes of one write and fsync of a journal. A block fills whole pages, so a torn write harms no earlier block. An
 * instance is a buffer for one block after the other, on one thread at a time.
 *
 * <pre>
 *   block   CRC32C of the rest: 4 │ "OJ01": 4 │ length without padding: 4 │ round: 8 │ entries │ padding
 *   entry   id of the mark: 8 │ position in the segment: 4 │ length: 4 │ bytes
 * </pre>
 */
final class JournalBlock {
    static final int PAGE_BYTES = 4096;
    static final int BYTES_MAX = 2 * JournalEntry.BYTES_MAX;

    private static final int MAGIC = 0x4f4a3031;
    private static final int MAGIC_AT = 4;
    private static final int LENGTH_AT = 8;
    private static final int ROUND_AT = 12;
    private static final int HEADER_BYTES = 20;
    private static final int ENTRY_HEADER_BYTES = 16;

    /** Its position is the end of the entries. */
    private final ByteBuffer bytes;

    private boolean hasMetReadError;

    /** Gets the entries of a block. */
    @FunctionalInterface
    interface Visitor {
        void visit(long markId, int position, ByteBuffer content) throws IOException;
    }

    /** @param bytes whole pages */
    JournalBlock(ByteBuffer bytes) {
        this.bytes = bytes;
        clear();
    }

    /** The capacity for the blocks of a file with this size. */
    static int capacityFor(long fileBytes) {
        return Math.clamp(fileBytes, PAGE_BYTES, BYTES_MAX) / PAGE_BYTES * PAGE_BYTES;
    }

    void clear() {
        bytes.position(HEADER_BYTES);
    }

    boolean hasRoomFor(JournalEntry entry) {
        return bytes.remaining() >= ENTRY_HEADER_BYTES + entry.length();
    }

    /** Copies an entry from the page cache. Returns false if it is too large, or its segment was truncated meanwhile. */
    boolean add(JournalEntry entry) throws IOException {
        int start = bytes.position() + ENTRY_HEADER_BYTES;
        int length = entry.length();
        if (!hasRoomFor(entry)
                || entry.segment().file().file().read(entry.position(), bytes.slice(start, length)) < length) {
            return false;
        }
        bytes.putLong(entry.markId()).putInt(entry.position()).putInt(length).position(start + length);
        return true;
    }

    /** The size with the padding. */
    int sizeBytes() {
        return Math.ceilDiv(bytes.position(), PAGE_BYTES) * PAGE_BYTES;
    }

    /** Completes the header, and returns the bytes to write. */
    ByteBuffer seal(long round) {
        bytes.putInt(MAGIC_AT, MAGIC).putInt(LENGTH_AT, bytes.position()).putLong(ROUND_AT, round);
        return bytes.putInt(0, checksum()).slice(0, sizeBytes());
    }

    private int checksum() {
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(MAGIC_AT, bytes.position() - MAGIC_AT));
        return (int) crc.getValue();
    }

    /** Returns false if no intact block begins at this position. */
    boolean read(DiskFile file, long position) throws IOException {
        if (!load(file, position, HEADER_BYTES) || bytes.getInt(MAGIC_AT) != MAGIC) {
            return false;
        }
        int length = bytes.getInt(LENGTH_AT);
        if (length < HEADER_BYTES || length > bytes.capacity()) {
            return false;
        }
        bytes.position(length);
        return load(file, position, length) && bytes.getInt(0) == checksum();
    }

    private boolean load(DiskFile file, long position, int length) throws IOException {
        int count = Sectors.readUpToError(file, position, bytes.slice(0, length));
        hasMetReadError |= count < length && position + count < file.size();
        return count == length;
    }

    /** True if any {@link #read} has failed because the disk did not deliver the bytes. */
    boolean hasMetReadError() {
        return hasMetReadError;
    }

    long round() {
        return bytes.getLong(ROUND_AT);
    }

    /** A record may imitate a block, so even lengths under a right checksum are checked. It cannot guess an id. */
    void forEachEntry(Visitor visitor) throws IOException {
        ByteBuffer entries = bytes.slice(HEADER_BYTES, bytes.position() - HEADER_BYTES);
        while (entries.remaining() >= ENTRY_HEADER_BYTES) {
            long markId = entries.getLong();
            int position = entries.getInt();
            int length = Math.clamp(entries.getInt(), 0, entries.remaining());
            visitor.visit(markId, position, entries.slice(entries.position(), length));
            entries.position(entries.position() + length);
        }
    }
}
