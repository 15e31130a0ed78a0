package io.ottla.broker.data.append;

import io.ottla.broker.peer.client.LedPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.message.ProduceRequest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Ottla's own tagged field in a Produce request for one batch. The leader appends the batch only if its log still ends
 * where the writer has stopped reading.
 *
 * <pre>
 *    0 leaderEpoch  int32
 *    4 endOffset    int64
 *   12 writerId     int32
 *   16 claimMs      int32
 * </pre>
 *
 * <p>The request itself has an invalid {@code acks}. So a broker that does not know the field refuses it.
 *
 * @param leaderEpoch the epoch in which the writer has read. After an unclean election, other records may end there
 * @param claimMs 0, or the length of the turn that the writer claims if it is refused: see {@link AppendTurns}
 */
public record ConditionalAppend(int leaderEpoch, long endOffset, int writerId, int claimMs) {
    public static final short ACKS = -15_000;

    /** The error of a writer that has lost the race. */
    public static final ErrorCode LOST = ErrorCode.OFFSET_OUT_OF_RANGE;

    private static final int TAG = PrivateTags.CONDITIONAL_APPEND;
    private static final int BYTES = 20;

    public ProduceRequest requestFor(LedPartition target, ByteBuffer batch) {
        ByteBuffer data = ByteBuffer.allocate(BYTES)
                .putInt(leaderEpoch)
                .putLong(endOffset)
                .putInt(writerId)
                .putInt(claimMs);
        var partition = new ProduceRequest.PartitionProduceData()
                .index(target.partition().partition())
                .records(new BufferRecords(batch));
        var topic = new ProduceRequest.TopicProduceData()
                .name(target.partition().topic())
                .topicId(target.topicId())
                .partitionData(List.of(partition));
        return new ProduceRequest()
                .acks(ACKS)
                .topicData(List.of(topic))
                .unknownTaggedFields(List.of(new RawTaggedField(TAG, data.array())));
    }

    /** Empty unless the request has the field, and one partition. */
    public static Optional<ConditionalAppend> in(ProduceRequest request) {
        for (RawTaggedField field : request.unknownTaggedFields()) {
            if (field.tag() == TAG
                    && field.data().length == BYTES
                    && request.topicData().size() == 1
                    && request.topicData().getFirst().partitionData().size() == 1) {
                ByteBuffer data = ByteBuffer.wrap(field.data());
                return Optional.of(new ConditionalAppend(data.getInt(), data.getLong(), data.getInt(), data.getInt()));
            }
        }
        return Optional.empty();
    }
}
