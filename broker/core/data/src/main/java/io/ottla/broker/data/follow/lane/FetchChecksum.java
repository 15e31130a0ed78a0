package io.ottla.broker.data.follow.lane;

import io.ottla.wire.api.PrivateTags;
import io.ottla.wire.io.RawTaggedField;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * A checksum of the fields of a fetch between two brokers, in a tagged field of one int64. It leaves out the records,
 * which have their own CRC and never pass through the leader's memory.
 *
 * <p>Some flipped bits give a response that no rule can tell from a true one. For example, the records of partition 0
 * arrive as those of partition 1, whose log happens to end at the same offset.
 *
 * <p>The follower adds the checksum to each request, and the leader adds one to its response if the request has one.
 * Kafka and releases up to 1.3.0 ignore the field and send none. So the list of fields below must never change, and has
 * only fields that each version from 15 on carries.
 */
public final class FetchChecksum {
    private long sum = 1;

    private FetchChecksum() {}

    public static void addTo(FetchRequest request) {
        request.unknownTaggedFields(with(request.unknownTaggedFields(), of(request)));
    }

    public static void addTo(FetchResponse response) {
        response.unknownTaggedFields(with(response.unknownTaggedFields(), of(response)));
    }

    public static boolean isIn(FetchRequest request) {
        return statedIn(request.unknownTaggedFields()).isPresent();
    }

    /** False if the request has no checksum. */
    public static boolean isWrong(FetchRequest request) {
        OptionalLong stated = statedIn(request.unknownTaggedFields());
        return stated.isPresent() && stated.getAsLong() != of(request);
    }

    /** False if the response has no checksum. */
    public static boolean isWrong(FetchResponse response) {
        OptionalLong stated = statedIn(response.unknownTaggedFields());
        return stated.isPresent() && stated.getAsLong() != of(response);
    }

    private static OptionalLong statedIn(List<RawTaggedField> fields) {
        for (RawTaggedField field : fields) {
            if (field.tag() == PrivateTags.CHECKSUM && field.data().length == Long.BYTES) {
                return OptionalLong.of(ByteBuffer.wrap(field.data()).getLong());
            }
        }
        return OptionalLong.empty();
    }

    private static List<RawTaggedField> with(List<RawTaggedField> fields, long checksum) {
        List<RawTaggedField> all = new ArrayList<>(fields);
        all.removeIf(field -> field.tag() == PrivateTags.CHECKSUM);
        all.add(new RawTaggedField(
                PrivateTags.CHECKSUM,
                ByteBuffer.allocate(Long.BYTES).putLong(checksum).array()));
        return all;
    }

    private static long of(FetchRequest request) {
        FetchChecksum checksum = new FetchChecksum();
        checksum.add(request.replicaState().replicaId())
                .add(request.replicaState().replicaEpoch());
        checksum.add(request.maxWaitMs()).add(request.minBytes()).add(request.maxBytes());
        checksum.add(request.sessionId()).add(request.sessionEpoch());
        for (FetchRequest.FetchTopic topic : request.topics()) {
            checksum.add(topic.topicId());
            for (FetchRequest.FetchPartition asked : topic.partitions()) {
                checksum.add(asked.partition()).add(asked.currentLeaderEpoch());
                checksum.add(asked.fetchOffset()).add(asked.lastFetchedEpoch());
                checksum.add(asked.logStartOffset()).add(asked.partitionMaxBytes());
            }
        }
        for (FetchRequest.ForgottenTopic topic : request.forgottenTopicsData()) {
            checksum.add(topic.topicId());
            topic.partitions().forEach(checksum::add);
        }
        return checksum.sum;
    }

    private static long of(FetchResponse response) {
        FetchChecksum checksum = new FetchChecksum().add(response.errorCode()).add(response.sessionId());
        for (FetchResponse.FetchableTopicResponse topic : response.responses()) {
            checksum.add(topic.topicId());
            for (FetchResponse.PartitionData data : topic.partitions()) {
                checksum.add(data.partitionIndex()).add(data.errorCode());
                checksum.add(data.highWatermark()).add(data.lastStableOffset()).add(data.logStartOffset());
                checksum.add(data.divergingEpoch().epoch())
                        .add(data.divergingEpoch().endOffset());
                data.unknownTaggedFields().forEach(checksum::add);
            }
        }
        return checksum.sum;
    }

    /** Each step can be reversed, so a change of one value always changes the sum. */
    private FetchChecksum add(long value) {
        sum = Long.rotateLeft((sum ^ value) * 0x9E37_79B9_7F4A_7C15L, 29);
        return this;
    }

    private void add(Uuid id) {
        add(id.mostSignificantBits()).add(id.leastSignificantBits());
    }

    /** A tag that Kafka assigns later is unknown to only one of two releases, so only the private tag counts. */
    private void add(RawTaggedField field) {
        if (field.tag() == PrivateTags.COMPACTION) {
            for (byte part : field.data()) {
                add(part);
            }
        }
    }
}
