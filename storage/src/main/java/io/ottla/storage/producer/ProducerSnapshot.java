package io.ottla.storage.producer;

import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.Sectors;
import io.ottla.wire.io.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The producers of a partition at one offset, and the format of their file {@code <offset>.snapshot}: version 1 of
 * Kafka's {@code ProducerSnapshot}.
 *
 * <pre>
 *    0 version               int16   1
 *    2 crc                   uint32  CRC-32C of all that follows
 *    6 count                 int32
 *   10 entries               46 bytes each:
 *        producerId             int64
 *        epoch                  int16
 *        lastSequence           int32   -1 when no records of the epoch are known
 *        lastOffset             int64   -1 when no records of the epoch are known
 *        offsetDelta            int32   last offset - first offset of the last batch
 *        timestamp              int64
 *        coordinatorEpoch       int32   of the last marker, or -1
 *        currentTxnFirstOffset  int64   of the open transaction, or -1
 * </pre>
 *
 * @param expired stored as entries before the others, so that a producer that has returned replaces its old one
 */
public record ProducerSnapshot(List<Entry> entries, ExpiredProducers expired) {
    private static final short VERSION = 1;
    private static final int CRC_AT = 2;
    private static final int COUNT_AT = 6;
    private static final int ENTRIES_AT = 10;
    private static final int ENTRY_SIZE = 46;
    /** A file is read and written in pieces of so many entries, since it may be larger than the free heap. */
    private static final int ENTRIES_OF_PIECE = 4_096;

    public ProducerSnapshot {
        entries = entries instanceof PackedEntries ? entries : List.copyOf(entries);
    }

    public ProducerSnapshot(List<Entry> entries) {
        this(entries, ExpiredProducers.NONE);
    }

    /** One producer. */
    public record Entry(
            long producerId,
            short epoch,
            int lastSequence,
            long lastOffset,
            int offsetDelta,
            long timestampMs,
            int coordinatorEpoch,
            long transactionFirstOffset) {}

    /** The file is damaged. The state can be rebuilt from an older snapshot and the log. */
    public static final class Corrupt extends Exception {
        private static final long serialVersionUID = 1L;

        Corrupt(String message) {
            super(message);
        }
    }

    /** Fills a buffer from a position of a file, or writes it there. */
    private interface Transfer<E extends Exception> {
        void at(long position, ByteBuffer piece) throws E;
    }

    /** The number of producers in a file of this size. */
    public static long countIn(long fileBytes) {
        return Math.max(0, fileBytes - ENTRIES_AT) / ENTRY_SIZE;
    }

    public Optional<Entry> find(long producerId) {
        return entries instanceof PackedEntries packed
                ? packed.find(producerId)
                : entries.stream()
                        .filter(entry -> entry.producerId == producerId)
                        .findAny();
    }

    /** The content of the file. */
    public ByteBuffer encode() {
        ByteBuffer file = Bytes.allocate(Math.toIntExact(sizeBytes()));
        write((position, piece) -> file.put((int) position, piece, 0, piece.limit()));
        return file;
    }

    /** Writes the snapshot into an empty file. */
    public void writeTo(DiskFile file) throws IOException {
        write((position, piece) -> file.write(position, piece));
    }

    /** The size of the file. */
    public long sizeBytes() {
        return ENTRIES_AT + (long) count() * ENTRY_SIZE;
    }

    private int count() {
        return expired.entries().size() + entries.size();
    }

    private <E extends Exception> void write(Transfer<E> file) throws E {
        ByteBuffer piece = ByteBuffer.allocate(ENTRIES_AT + Math.min(count(), ENTRIES_OF_PIECE) * ENTRY_SIZE);
        piece.putShort(VERSION).putInt(0).putInt(count());
        CRC32C crc = new CRC32C();
        crc.update(piece.array(), COUNT_AT, Integer.BYTES);
        long position = 0;
        for (List<Entry> part : List.of(expired.entries(), entries)) {
            for (Entry entry : part) {
                if (piece.remaining() < ENTRY_SIZE) {
                    file.at(position, piece.flip());
                    position += piece.limit();
                    piece.clear();
                }
                put(entry, piece);
                crc.update(piece.array(), piece.position() - ENTRY_SIZE, ENTRY_SIZE);
            }
        }
        if (position == 0) {
            piece.putInt(CRC_AT, (int) crc.getValue());
        } else {
            file.at(CRC_AT, ByteBuffer.allocate(Integer.BYTES).putInt(0, (int) crc.getValue()));
        }
        file.at(position, piece.flip());
    }

    private static void put(Entry entry, ByteBuffer out) {
        out.putLong(entry.producerId)
                .putShort(entry.epoch)
                .putInt(entry.lastSequence)
                .putLong(entry.lastOffset)
                .putInt(entry.offsetDelta)
                .putLong(entry.timestampMs)
                .putInt(entry.coordinatorEpoch)
                .putLong(entry.transactionFirstOffset);
    }

    /** Reads the content of a file, from the buffer's position to its limit. The entries are then sorted by id. */
    public static ProducerSnapshot decode(ByteBuffer content) throws Corrupt {
        return read(
                content.remaining(),
                (position, piece) -> piece.put(content.slice(content.position() + (int) position, piece.remaining())));
    }

    /** Does the same as {@link #decode} for an open file. */
    public static ProducerSnapshot readFrom(DiskFile file) throws IOException, Corrupt {
        return read(file.size(), (position, piece) -> Sectors.readAround(file, position, piece));
    }

    private static <E extends Exception> ProducerSnapshot read(long sizeBytes, Transfer<E> file) throws E, Corrupt {
        ByteBuffer piece = ByteBuffer.allocate((int) Math.min(sizeBytes, ENTRIES_AT + ENTRIES_OF_PIECE * ENTRY_SIZE));
        file.at(0, piece);
        checkHeader(piece, sizeBytes);
        int storedCrc = piece.getInt(CRC_AT);
        CRC32C crc = new CRC32C();
        crc.update(piece.position(COUNT_AT));
        piece.position(ENTRIES_AT);
        List<Entry> expired = new ArrayList<>();
        PackedProducers.Builder others = new PackedProducers.Builder();
        boolean isExpired = true;
        for (long position = ENTRIES_AT; position < sizeBytes; position += ENTRY_SIZE) {
            if (!piece.hasRemaining()) {
                file.at(position, piece.clear().limit((int)
                        Math.min(sizeBytes - position, ENTRIES_OF_PIECE * (long) ENTRY_SIZE)));
                crc.update(piece.rewind().duplicate());
            }
            Entry entry = new Entry(
                    piece.getLong(),
                    piece.getShort(),
                    piece.getInt(),
                    piece.getLong(),
                    piece.getInt(),
                    piece.getLong(),
                    piece.getInt(),
                    piece.getLong());
            isExpired &= ExpiredProducers.owns(entry);
            if (isExpired) {
                expired.add(entry);
            } else {
                others.add(entry);
            }
        }
        if ((int) crc.getValue() != storedCrc) {
            throw new Corrupt("its CRC is wrong");
        }
        return new ProducerSnapshot(
                PackedEntries.of(others),
                expired.isEmpty() ? ExpiredProducers.NONE : new ExpiredProducers(List.copyOf(expired)));
    }

    private static void checkHeader(ByteBuffer header, long sizeBytes) throws Corrupt {
        if (sizeBytes < ENTRIES_AT) {
            throw new Corrupt("it has only " + sizeBytes + " bytes");
        }
        short version = header.getShort(0);
        if (version != VERSION) {
            throw new Corrupt("its version " + version + " is not supported");
        }
        int count = header.getInt(COUNT_AT);
        if (count < 0 || (long) count * ENTRY_SIZE != sizeBytes - ENTRIES_AT) {
            throw new Corrupt("it should have " + count + " entries, which do not fit its " + sizeBytes + " bytes");
        }
    }
}
