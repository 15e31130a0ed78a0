package io.ottla.broker.data.partition;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The offsets without records between a follower's fetch offset and the first batch of the response, in a tagged field of
 * two 64-bit numbers.
 *
 * <p>A flipped bit in the request or in the batch's offset looks like such a gap. Without this field, the follower needs
 * a second response, and so fetches most of a compacted log twice. Kafka and releases up to 1.3.0 send no such field.
 *
 * @param fetchOffset the offset that the leader has read in the request
 * @param baseOffset the base offset of the first batch
 */
public record LeadingGap(long fetchOffset, long baseOffset) {
    private static final int BYTES = 2 * Long.BYTES;

    /**
     * Empty if the response begins at the fetch offset, or has no batch. Called on the partition's shard.
     *
     * @param startOffset where the read begins. That is after the fetch offset if it skips damage, which may be unreadable
     */
    public static Optional<LeadingGap> at(Partition partition, long fetchOffset, long startOffset) {
        AtomicLong baseOffset = new AtomicLong(fetchOffset);
        partition.log().walk().from(startOffset, first -> {
            baseOffset.set(first.baseOffset());
            return false;
        });
        return baseOffset.get() > fetchOffset
                ? Optional.of(new LeadingGap(fetchOffset, baseOffset.get()))
                : Optional.empty();
    }

    /** True if a response tells of exactly this gap. */
    public boolean isIn(FetchResponse.PartitionData data) {
        for (RawTaggedField field : data.unknownTaggedFields()) {
            if (field.tag() == PrivateTags.LEADING_GAP && field.data().length == BYTES) {
                ByteBuffer in = ByteBuffer.wrap(field.data());
                return in.getLong() == fetchOffset && in.getLong() == baseOffset;
            }
        }
        return false;
    }

    public RawTaggedField toField() {
        ByteBuffer out = ByteBuffer.allocate(BYTES).putLong(fetchOffset).putLong(baseOffset);
        return new RawTaggedField(PrivateTags.LEADING_GAP, out.array());
    }
}
