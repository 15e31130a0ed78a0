package io.ottla.wire.batch;

import io.ottla.wire.batch.codec.Codec;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.Varint;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Reads the records of a batch as bytes, one after the other. Uncompressed records are read in place. Compressed ones
 * are unpacked piece by piece, unless the caller has unpacked them. So a record that claims a false size does not take
 * much memory. This class never overwrites a returned buffer. For use by one thread.
 */
final class RecordInput implements AutoCloseable {
    private static final int PIECE_SIZE = 16 * 1024;
    /** The length of the longest size field. */
    private static final int SIZE_FIELD_MAX = 5;

    private static final int VARLONG_MAX = 10;
    /** The size of the largest possible array, approximately. */
    private static final int LARGEST_WINDOW = Integer.MAX_VALUE - 16;

    /** The compressed records; null if the window has all records. */
    private final InputStream packed;

    private final boolean isCompressed;
    private final FieldReader fields = new FieldReader();

    private final int unpackedBytesMax;
    private final int recordBytesMax;
    /** The unread bytes, from position to limit. Newly unpacked bytes are added after the limit. */
    private ByteBuffer window;

    private int unpackedBytes;
    /** A buffer for skipped bytes; null until it is needed. */
    private byte[] skipped;

    /** Chooses one of a codec's streams. */
    private interface Opener {
        InputStream open(Codec codec, ByteBuffer packed) throws IOException;
    }

    /**
     * Opens a stored batch, which must be complete in its buffer.
     *
     * @param unpackedBytesMax the limit for the unpacked size of a compressed batch
     */
    RecordInput(RecordBatch batch, int unpackedBytesMax) throws UnpackException {
        this(batch, Codec::unpack, unpackedBytesMax, BatchRules.ANY_RECORD_BYTES);
    }

    /** Opens a batch that a client has sent. Its compressed bytes must have a form that consumers can read. */
    static RecordInput ofProduced(RecordBatch batch, BatchRules.Unpacking limits) throws UnpackException {
        return new RecordInput(batch, Codec::unpackProduced, limits.bytesMax(), limits.recordBytesMax());
    }

    /** @param recordBytesMax the limit for each record of a compressed batch, without its size field */
    private RecordInput(RecordBatch batch, Opener opener, int unpackedBytesMax, int recordBytesMax)
            throws UnpackException {
        this.recordBytesMax = recordBytesMax;
        this.unpackedBytesMax = Math.min(unpackedBytesMax, LARGEST_WINDOW - 1);
        this.isCompressed = batch.isCompressed();
        if (isCompressed) {
            this.packed = open(batch.compressionId(), batch.records(), opener);
            this.window = ByteBuffer.allocate(PIECE_SIZE).limit(0);
        } else {
            this.packed = null;
            this.window = batch.records();
        }
    }

    /** Reads the records of a compressed batch that are unpacked already. */
    RecordInput(ByteBuffer unpacked, int recordBytesMax) {
        this.recordBytesMax = recordBytesMax;
        this.unpackedBytesMax = unpacked.remaining();
        this.unpackedBytes = unpacked.remaining();
        this.isCompressed = true;
        this.packed = null;
        this.window = unpacked;
    }

    /** Opens the compressed messages in a message of magic 0 or 1, the formats before record batches. */
    RecordInput(int compressionId, ByteBuffer packed, int unpackedBytesMax) throws UnpackException {
        this.recordBytesMax = BatchRules.ANY_RECORD_BYTES;
        this.unpackedBytesMax = Math.min(unpackedBytesMax, LARGEST_WINDOW - 1);
        this.isCompressed = true;
        this.packed = open(compressionId, packed, Codec::unpack);
        this.window = ByteBuffer.allocate(PIECE_SIZE).limit(0);
    }

    private static InputStream open(int id, ByteBuffer packed, Opener opener) throws UnpackException {
        Compression compression =
                Compression.forId(id).orElseThrow(() -> new UnpackException("unknown compression id " + id));
        Optional<String> missingLibrary = compression.missingLibrary();
        if (missingLibrary.isPresent()) {
            throw new MissingLibraryException(missingLibrary.get());
        }
        try {
            return opener.open(compression.codec(), packed);
        } catch (IOException | RuntimeException e) {
            throw new UnpackException(
                    "the records are not valid " + compression.configName() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Reads the next record into {@code frame}.
     *
     * @throws MalformedMessage when there is none, or it is invalid
     */
    void next(RecordFrame frame) throws UnpackException {
        next(frame, readRecordSize());
    }

    /**
     * Like {@link #next}, with a limit for the memory that a compressed record takes.
     *
     * @throws UnpackedSizeException when the record is larger than {@code keptBytesMax}
     */
    void nextWithin(RecordFrame frame, int keptBytesMax) throws UnpackException {
        int size = readRecordSize();
        if (isCompressed && size > keptBytesMax) {
            throw new UnpackedSizeException(keptBytesMax);
        }
        next(frame, size);
    }

    /** Reads the size with which a record begins. */
    int readRecordSize() throws UnpackException {
        int size = readVarint();
        if (isCompressed && size > recordBytesMax) {
            throw new MalformedMessage("a record unpacks to " + size + " bytes; the limit is " + recordBytesMax);
        }
        return size;
    }

    private void next(RecordFrame frame, int size) throws UnpackException {
        fill(size);
        if (size < 0 || size > window.remaining()) {
            throw new MalformedMessage("a record of " + size + " bytes does not fit the " + window.remaining()
                    + " bytes that are left of its batch");
        }
        frame.read(window, size, fields);
    }

    /**
     * Like {@link #next}, but leaves out the value and the headers of a large compressed record. This saves memory.
     *
     * @param keyBytesMax a larger key of such a record is left out, too
     */
    void nextWithoutValue(RecordFrame frame, int keyBytesMax) throws UnpackException {
        int size = readRecordSize();
        if (packed == null || size <= PIECE_SIZE) {
            next(frame, size);
        } else {
            new SkippedRecord(this, size).read(frame, keyBytesMax);
        }
    }

    /** The number of bytes unpacked so far. */
    int unpackedBytes() {
        return unpackedBytes;
    }

    /** The number of unpacked bytes that were read. Call it only for compressed records. */
    long position() {
        return (long) unpackedBytes - window.remaining();
    }

    int readVarint() throws UnpackException {
        fillVarint(SIZE_FIELD_MAX);
        return fields.varint(window);
    }

    /** Reads a size that is negative for null. */
    int readNullableSize() throws UnpackException {
        fillVarint(SIZE_FIELD_MAX);
        return fields.nullableSize(window);
    }

    void skipAttributes() throws UnpackException {
        fields.attributes(take(1));
    }

    /** Tells if all fields so far were {@linkplain FieldReader regular}. */
    boolean hasRegularFields() {
        return fields.areRegular();
    }

    /** Tells if five bytes follow in uncompressed records, and none of them ends a varint. */
    boolean isAtEndlessSize() {
        return window.remaining() >= SIZE_FIELD_MAX
                && IntStream.range(0, SIZE_FIELD_MAX).allMatch(index -> window.get(window.position() + index) < 0);
    }

    long readVarlong() throws UnpackException {
        fillVarint(VARLONG_MAX);
        return Varint.readLong(window);
    }

    /** Returns the next {@code size} bytes, which the caller may keep. */
    ByteBuffer take(int size) throws UnpackException {
        fill(size);
        if (size > window.remaining()) {
            throw cutShort();
        }
        ByteBuffer part = window.slice(window.position(), size);
        window.position(window.position() + size);
        return part;
    }

    /** Skips {@code size} bytes. */
    void skip(int size) throws UnpackException {
        int there = Math.min(size, window.remaining());
        window.position(window.position() + there);
        if (there < size && skipped == null) {
            skipped = new byte[PIECE_SIZE];
        }
        for (int left = size - there; left > 0; ) {
            int count = unpack(skipped, 0, Math.min(left, skipped.length));
            if (count < 0) {
                throw cutShort();
            }
            left -= count;
        }
    }

    private static MalformedMessage cutShort() {
        return new MalformedMessage("a batch ends within a record");
    }

    /** Tells if all bytes were read. */
    boolean isAtEnd() throws UnpackException {
        fill(1);
        return !window.hasRemaining();
    }

    @Override
    public void close() {
        if (packed != null) {
            try {
                packed.close();
            } catch (IOException e) {
                throw new IllegalStateException("cannot close a stream in memory", e);
            }
        }
    }

    /** Unpacks only up to the end of the next varint, so that damage behind it shows later. */
    private void fillVarint(int sizeMax) throws UnpackException {
        for (int size = 1; packed != null && window.remaining() < sizeMax; size++) {
            fill(size);
            if (window.remaining() < size || window.get(window.position() + size - 1) >= 0) {
                return;
            }
        }
    }

    /** Unpacks until {@code size} bytes are readable, or the end is reached. */
    private void fill(int size) throws UnpackException {
        while (packed != null && window.remaining() < size) {
            if (window.limit() == window.capacity()) {
                grow(size);
            }
            int count = unpack(window.array(), window.limit(), window.capacity() - window.limit());
            if (count < 0) {
                return;
            }
            window.limit(window.limit() + count);
        }
    }

    /** Unpacks up to {@code length} bytes. Returns their number; -1 at the end. */
    private int unpack(byte[] target, int offset, int length) throws UnpackException {
        int count;
        try {
            count = packed.read(target, offset, length);
        } catch (Codec.EarlyEndException e) {
            throw new MalformedMessage(e.getMessage(), e);
        } catch (IOException | RuntimeException e) {
            throw new UnpackException("the records cannot be decompressed: " + e.getMessage(), e);
        }
        if (count > unpackedBytesMax - unpackedBytes) {
            throw new UnpackedSizeException(unpackedBytesMax);
        }
        unpackedBytes += Math.max(0, count);
        return count;
    }

    /**
     * Copies the unread bytes to a larger window. The window grows step by step, since {@code size} may be false. The
     * last step has room for one byte above the limit for unpacked bytes, so that an excess is noticed.
     */
    private void grow(int size) {
        int unread = window.remaining();
        int wanted = Math.max(Math.min(unread, size - unread), PIECE_SIZE);
        int room = Math.min(wanted, unpackedBytesMax - unpackedBytes + 1);
        window = ByteBuffer.allocate(unread + room).put(window).flip();
    }
}
