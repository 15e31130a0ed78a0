package io.ottla.broker.tier.read;

import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.remote.RemoteSegment;
import io.ottla.storage.segment.LegacyMessage;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Steps through the batches of a remote segment, and checks each. The CRC covers neither the offset nor the leader epoch,
 * so these are compared with the neighbours and the manifest. For use by one thread.
 */
final class CheckedBatches {
    /** The bytes of the following batch that a check needs. */
    static final int LOOK_AHEAD_BYTES = Long.BYTES;

    /** A batch that reaches this far beyond the next cut has a wrong length. */
    private static final int OVERHANG_BYTES_MAX = 8 << 20;

    private final ObjectWindow window;
    private final RemoteSegment segment;
    private final long endPositionMax;
    private final RecordBatch stored = new RecordBatch();
    private Cut next;
    private int epochsBegun;

    /** @param endPosition the caller reads no batch that begins here or later */
    CheckedBatches(ObjectWindow window, Cut start, int endPosition) {
        this.window = window;
        segment = window.segment();
        next = start;
        endPositionMax = Math.min(segment.sizeBytes(), (long) endPosition + OVERHANG_BYTES_MAX);
    }

    /** The cut after the last good batch. */
    Cut next() {
        return next;
    }

    /** Returns the next batch as it is stored, which may be in a legacy format. It is valid until the next call. */
    RecordBatch read() throws IOException {
        int sizeBytes = readSize();
        int endPosition = next.position() + sizeBytes;
        boolean isLast = segment.sizeBytes() - endPosition < LOOK_AHEAD_BYTES;
        ByteBuffer bytes = window.peek(sizeBytes + (isLast ? 0 : LOOK_AHEAD_BYTES));
        stored.wrap(bytes, bytes.position());
        long followingOffset = isLast ? segment.nextOffset() : bytes.getLong(bytes.position() + sizeBytes);
        Optional<String> defect = defect(followingOffset);
        if (defect.isPresent()) {
            throw new BadBatchException(
                    window.key(), next, defect.get(), Optional.of(new Cut(followingOffset, endPosition, false)));
        }
        window.skip(sizeBytes);
        next = new Cut(LegacyMessage.headerOf(stored).nextOffset(), endPosition, true);
        return stored;
    }

    private int readSize() throws IOException {
        long lengthMax = endPositionMax - next.position() - RecordBatch.LENGTH_PREFIX_SIZE;
        if (lengthMax >= LegacyMessage.V0_LENGTH_MIN) {
            ByteBuffer bytes = window.peek(RecordBatch.LENGTH_PREFIX_SIZE);
            int length = stored.wrap(bytes, bytes.position()).length();
            if (length >= LegacyMessage.V0_LENGTH_MIN && length <= lengthMax) {
                if (length > window.bytesMax()) {
                    throw new BadBatchException(
                            window.key(),
                            next,
                            "its length of " + length + " bytes is wrong, or needs a larger OTTLA_HEAP",
                            Optional.empty());
                }
                return stored.sizeInBytes();
            }
        }
        throw new BadBatchException(window.key(), next, "its length is impossible", Optional.empty());
    }

    private Optional<String> defect(long followingOffset) {
        boolean isIntact = LegacyMessage.hasMagic(stored)
                ? LegacyBatch.isIntact(stored)
                : stored.magic() == RecordBatch.MAGIC
                        && stored.sizeInBytes() >= RecordBatch.HEADER_SIZE
                        && stored.isCrcValid();
        if (!isIntact) {
            return Optional.of("its CRC is wrong");
        }
        RecordBatch header = LegacyMessage.headerOf(stored);
        if (!isInOrder(header, followingOffset)) {
            return Optional.of("it has the offset " + header.baseOffset());
        }
        return hasItsEpoch(header)
                ? Optional.empty()
                : Optional.of("it has the leader epoch " + header.partitionLeaderEpoch());
    }

    private boolean isInOrder(RecordBatch header, long followingOffset) {
        if (header.baseOffset() < segment.baseOffset()
                || header.baseOffset() >= segment.nextOffset() - header.lastOffsetDelta()) {
            return false;
        }
        if (!next.isSure()) {
            return header.lastOffset() == next.offset()
                    || (header.baseOffset() <= next.offset() && header.nextOffset() == followingOffset);
        }
        // A topic that was once compacted has gaps.
        return header.baseOffset() == next.offset()
                || (header.baseOffset() > next.offset() && header.nextOffset() <= followingOffset);
    }

    private boolean hasItsEpoch(RecordBatch header) {
        List<EpochEntry> epochs = segment.epochs();
        while (epochsBegun < epochs.size() && epochs.get(epochsBegun).startOffset() <= header.baseOffset()) {
            epochsBegun++;
        }
        return epochsBegun == 0
                || header.partitionLeaderEpoch() == RecordBatch.NO_LEADER_EPOCH
                || header.partitionLeaderEpoch() == epochs.get(epochsBegun - 1).epoch();
    }
}
