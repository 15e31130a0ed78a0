package io.ottla.wire.batch;

import io.ottla.wire.io.MalformedMessage;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Reads a compressed message of format v0 or v1, whose value contains other messages. The outer message has the offset
 * of the last inner one. Inner offsets are absolute in v0, and relative in v1. For use by one thread.
 */
public final class PackedMessages implements TimedRecords {
    private final RecordInput bytes;
    private final LegacyFields outer;
    private final long baseOffset;
    /** The first bytes of the current message. */
    private LegacyFields message;
    /** The number of further bytes of the current message. */
    private int unreadBytes;

    private PackedMessages(LegacyFields outer, long baseOffset, int unpackedBytesMax) {
        this.outer = outer;
        this.baseOffset = baseOffset;
        try {
            this.bytes = new RecordInput(outer.compressionId(), packedIn(outer), unpackedBytesMax);
        } catch (UnpackException e) {
            throw new MalformedMessage(e.getMessage(), e);
        }
    }

    private static ByteBuffer packedIn(LegacyFields outer) {
        ByteBuffer value = outer.value();
        if (value == null) {
            throw new MalformedMessage("a compressed message has no value");
        }
        boolean isOldLz4 = outer.isV0() && outer.compressionId() == Compression.LZ4.id();
        return isOldLz4 && Compression.LZ4.missingLibrary().isEmpty()
                ? CodecLibraries.Lz4.legacyFrames().apply(value)
                : value;
    }

    /**
     * Opens a message, which must fill its buffer.
     *
     * @param unpackedBytesMax the limit for the unpacked size; a larger message is malformed
     */
    public static PackedMessages open(ByteBuffer message, int unpackedBytesMax) {
        LegacyFields outer = new LegacyFields(message);
        long lastInner = -1;
        try (PackedMessages all = new PackedMessages(outer, 0, unpackedBytesMax)) {
            while (all.advance()) {
                if (all.offset() <= lastInner) {
                    throw new MalformedMessage("the messages within offset " + outer.offset() + " are out of order");
                }
                lastInner = all.offset();
            }
        }
        if (lastInner < 0 || lastInner > outer.offset() || (outer.isV0() && lastInner != outer.offset())) {
            throw new MalformedMessage(
                    "the message with offset " + outer.offset() + " ends with the inner offset " + lastInner);
        }
        return new PackedMessages(outer, outer.offset() - lastInner, unpackedBytesMax);
    }

    @Override
    public boolean advance() {
        try {
            bytes.skip(unreadBytes);
            unreadBytes = 0;
            if (bytes.isAtEnd()) {
                return false;
            }
            message = new LegacyFields(bytes.take(LegacyFields.SIZE_MIN));
            if (message.sizeInBytes() < LegacyFields.SIZE_MIN) {
                throw new MalformedMessage("a message states a size of " + message.sizeInBytes());
            }
            unreadBytes = message.sizeInBytes() - LegacyFields.SIZE_MIN;
            return true;
        } catch (UnpackException e) {
            throw new MalformedMessage(e.getMessage(), e);
        }
    }

    /** Reads the current message with its key and value. Call it at most once for each message. */
    BatchRecord readRecord() {
        if (message.compressionId() != Compression.NONE.id()) {
            throw new MalformedMessage("a compressed message contains another compressed one");
        }
        try {
            ByteBuffer rest = bytes.take(unreadBytes);
            unreadBytes = 0;
            LegacyFields whole = new LegacyFields(ByteBuffer.allocate(message.sizeInBytes())
                    .put(message.bytes())
                    .put(rest));
            return new BatchRecord(offset(), timestamp(), whole.key(), whole.value(), List.of());
        } catch (UnpackException e) {
            throw new MalformedMessage(e.getMessage(), e);
        }
    }

    @Override
    public long offset() {
        return baseOffset + message.offset();
    }

    @Override
    public long timestamp() {
        return outer.hasAppendTime() ? outer.timestamp() : message.timestamp();
    }

    @Override
    public int unpackedBytes() {
        return bytes.unpackedBytes();
    }

    @Override
    public void close() {
        bytes.close();
    }
}
