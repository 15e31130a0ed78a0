package io.ottla.wire.batch.codec;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import net.jpountz.lz4.LZ4Factory;
import net.jpountz.xxhash.StreamingXXHash32;
import net.jpountz.xxhash.XXHash32;
import net.jpountz.xxhash.XXHashFactory;

/**
 * Decompresses one {@link Lz4Frame}, block by block. For use by one thread.
 *
 * <p>Only the blocks are left to lz4-java. Its stream of frames accepts other frames in each version, while Java's
 * consumer has a stream of its own, whose limits stay.
 */
final class Lz4Input extends InputStream {
    /** One compressed byte yields at most this many bytes. */
    private static final int GROWTH_MAX = 255;

    /** The library refuses some sequences near the end of its target, so the target must not end with the content. */
    private static final int SPARE_BYTES = 64;

    private static final XXHash32 HASH = XXHashFactory.fastestInstance().hash32();

    enum Origin {
        /** Both Java's consumer and librdkafka must be able to read the frame. */
        PRODUCER,
        /** The frame is acknowledged already. So empty blocks, a wrong content size and a wrong checksum are passed. */
        LOG
    }

    private final ByteBuffer frame;
    private final Origin origin;
    /** Null if the content's checksum is not checked. */
    private final StreamingXXHash32 contentHash;

    /** The unread content of the current block. */
    private ByteBuffer block = ByteBuffer.allocate(0);

    private long contentBytes;
    private boolean hasPassedEmptyBlock;
    private boolean hasEnded;

    Lz4Input(ByteBuffer packed, Origin origin) throws IOException {
        this.frame = packed.slice();
        this.origin = origin;
        if (!Lz4Frame.hasKnownDescriptor(frame)) {
            throw new IOException("Java's consumer needs a frame of independent blocks, without a dictionary");
        }
        if (!hasIntactHeader(frame)) {
            throw new IOException("the frame's header has a wrong checksum");
        }
        frame.position(Lz4Frame.headerChecksumAt(frame) + 1);
        this.contentHash = origin == Origin.PRODUCER && Lz4Frame.has(frame, Lz4Frame.CONTENT_CHECKSUM)
                ? XXHashFactory.safeInstance().newStreamingHash32(0)
                : null;
    }

    /** Checks the header checksum of a frame whose descriptor is known. */
    static boolean hasIntactHeader(ByteBuffer frame) {
        int checksumAt = Lz4Frame.headerChecksumAt(frame);
        int hash = HASH.hash(frame, Lz4Frame.FLAGS_AT, checksumAt - Lz4Frame.FLAGS_AT, 0);
        return frame.get(checksumAt) == (byte) (hash >> Byte.SIZE);
    }

    @Override
    public int read() throws IOException {
        return hasContent() ? Byte.toUnsignedInt(block.get()) : -1;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) {
            return 0;
        }
        if (!hasContent()) {
            return -1;
        }
        int count = Math.min(length, block.remaining());
        block.get(target, offset, count);
        return count;
    }

    private boolean hasContent() throws IOException {
        while (!block.hasRemaining() && !hasEnded) {
            int head = nextInt();
            // Kafka ignores the top bit of an end mark. To librdkafka, such a mark is an empty block.
            if (head == 0 || (head == Integer.MIN_VALUE && !frame.hasRemaining())) {
                readEnd();
            } else if (hasPassedEmptyBlock && origin == Origin.PRODUCER && !Lz4Frame.isEmptyBlock(head)) {
                throw new Codec.EarlyEndException("content follows an empty block, at which Java's consumer stops");
            } else {
                readBlock(head & Integer.MAX_VALUE, /* isCompressed= */ head > 0);
            }
        }
        return block.hasRemaining();
    }

    private void readBlock(int length, boolean isCompressed) throws IOException {
        int blockBytesMax = Lz4Frame.blockBytesMax(frame);
        if (length > Math.min(blockBytesMax, frame.remaining())) {
            throw new IOException("a block of " + length + " bytes does not fit its frame");
        }
        int at = frame.position();
        frame.position(at + length);
        if (Lz4Frame.has(frame, Lz4Frame.BLOCK_CHECKSUMS) && nextInt() != HASH.hash(frame, at, length, 0)) {
            throw new IOException("a block has a wrong checksum");
        }
        if (isCompressed) {
            int room = Math.min(blockBytesMax, length * GROWTH_MAX + SPARE_BYTES);
            ByteBuffer target = emptyBlock(room);
            target.limit(
                    LZ4Factory.fastestInstance().safeDecompressor().decompress(frame, at, length, target, 0, room));
        } else {
            emptyBlock(length).put(0, frame, at, length);
        }
        countBlock();
    }

    private ByteBuffer emptyBlock(int size) {
        if (block.capacity() < size) {
            block = ByteBuffer.allocate(size);
        }
        return block.clear().limit(size);
    }

    private void countBlock() {
        if (!block.hasRemaining()) {
            hasPassedEmptyBlock = true;
        } else if (contentHash != null) {
            contentHash.update(block.array(), 0, block.limit());
        }
        contentBytes += block.limit();
    }

    /** Kafka's broker and Java's consumer ignore the content's size and checksum, but librdkafka checks both. */
    private void readEnd() throws IOException {
        hasEnded = true;
        if (contentHash != null && nextInt() != contentHash.getValue()) {
            throw new IOException("the content has a wrong checksum");
        }
        if (origin == Origin.PRODUCER && Lz4Frame.statesOtherSize(frame, contentBytes)) {
            throw new IOException("the frame states another size than its " + contentBytes + " bytes");
        }
    }

    private int nextInt() throws EOFException {
        if (frame.remaining() < Integer.BYTES) {
            throw new EOFException("the frame is incomplete");
        }
        return Integer.reverseBytes(frame.getInt());
    }
}
