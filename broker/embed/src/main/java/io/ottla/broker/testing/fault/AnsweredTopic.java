package io.ottla.broker.testing.fault;

import io.ottla.storage.log.read.LogSlice;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.MetadataResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A topic in the answer to Fetch or Metadata. These requests need not name their topics, so their answers get the
 * errors.
 *
 * @param refusal replaces the topic's part of the answer by an error
 */
record AnsweredTopic(TopicName name, boolean isRefused, Consumer<ErrorCode> refusal) {
    static final Set<ApiKey> APIS = Set.of(ApiKey.FETCH, ApiKey.METADATA);

    private static final Set<ErrorCode> OF_WHOLE_REQUEST = Set.of(
            ErrorCode.FETCH_SESSION_ID_NOT_FOUND,
            ErrorCode.INVALID_FETCH_SESSION_EPOCH,
            ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR,
            ErrorCode.REBOOTSTRAP_REQUIRED);

    /** True if clients expect this error at the topics of the answer. */
    static boolean takes(ApiKey api, ErrorCode error) {
        return APIS.contains(api) && !OF_WHOLE_REQUEST.contains(error);
    }

    static Stream<AnsweredTopic> of(ApiMessage response) {
        if (response instanceof FetchResponse fetched) {
            return fetched.responses().stream()
                    .map(topic -> new AnsweredTopic(
                            new TopicName(topic.topic(), topic.topicId()),
                            topic.partitions().stream().allMatch(one -> one.errorCode() != 0),
                            error -> refuse(topic, error)));
        }
        return ((MetadataResponse) response)
                .topics().stream()
                        .map(topic -> new AnsweredTopic(
                                new TopicName(topic.name(), topic.topicId()),
                                topic.errorCode() != 0,
                                error -> topic.errorCode(error.code()).partitions(List.of())));
    }

    private static void refuse(FetchResponse.FetchableTopicResponse topic, ErrorCode error) {
        List<FetchResponse.PartitionData> refused = new ArrayList<>();
        for (FetchResponse.PartitionData read : topic.partitions()) {
            if (read.records() instanceof LogSlice slice) {
                slice.release();
            }
            refused.add(new FetchResponse.PartitionData()
                    .partitionIndex(read.partitionIndex())
                    .errorCode(error.code())
                    .highWatermark(-1)
                    .records(BufferRecords.EMPTY));
        }
        topic.partitions(refused);
    }
}
