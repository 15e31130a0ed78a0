package io.ottla.broker.api.sharegroup;

import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Finds the start offsets and lags of a share group. It asks the share coordinators first and the partitions' leaders
 * then, so that a busy group does not seem to be ahead of the log. Any thread may call it.
 */
record ShareOffsets(Supplier<ShareStates> states, LogEnds logEnds, Supplier<ClusterImage> images) {
    /** A partition that is unknown to the group, or does not exist, has the offset -1 and no error. */
    CompletableFuture<DescribeShareGroupOffsetsResponseTopic> of(
            String groupId, DescribeShareGroupOffsetsRequestTopic asked) {
        TopicImage topic = images.get().topics().topic(asked.topicName());
        if (topic == null || groupId.isBlank()) {
            return CompletableFuture.completedFuture(unknown(asked, ErrorCode.NONE));
        }
        Map<Integer, CompletableFuture<StateAnswer<StateSummary>>> summaries = new TreeMap<>();
        asked.partitions().stream()
                .filter(topic.partitions()::containsKey)
                .forEach(index -> summaries.put(index, new CompletableFuture<>()));
        summaries.forEach((index, summary) ->
                states.get().summary(new SharePartitionKey(groupId, topic.id(), index), summary::complete));
        return Answers.all(summaries.values())
                .thenCompose(all -> logEnds.of(topic, summaries.keySet()))
                .thenApply(ends -> {
                    DescribeShareGroupOffsetsResponseTopic answer =
                            unknown(asked, ErrorCode.NONE).topicId(topic.id());
                    for (var partition : answer.partitions()) {
                        int index = partition.partitionIndex();
                        if (summaries.containsKey(index)) {
                            fill(partition, summaries.get(index).join(), Optional.ofNullable(ends.get(index)));
                        }
                    }
                    return answer;
                });
    }

    /** The lag counts the records from the start offset on that are not done. As in Kafka, an unreadable state is no error. */
    private static void fill(
            DescribeShareGroupOffsetsResponsePartition partition,
            StateAnswer<StateSummary> state,
            Optional<Long> logEnd) {
        StateSummary summary = state.isFailure() ? StateSummary.NONE : state.value();
        partition.startOffset(summary.startOffset()).leaderEpoch(summary.leaderEpoch());
        if (summary.startOffset() != ShareStates.UNKNOWN && summary.deliveryCompleteCount() != ShareStates.UNKNOWN) {
            logEnd.ifPresent(end -> partition.lag(end - summary.startOffset() - summary.deliveryCompleteCount()));
        }
    }

    /** A topic's answer without offsets. */
    static DescribeShareGroupOffsetsResponseTopic unknown(
            DescribeShareGroupOffsetsRequestTopic asked, ErrorCode error) {
        return new DescribeShareGroupOffsetsResponseTopic()
                .topicName(asked.topicName())
                .partitions(asked.partitions().stream()
                        .map(index -> new DescribeShareGroupOffsetsResponsePartition()
                                .partitionIndex(index)
                                .startOffset(ShareStates.UNKNOWN)
                                .lag(ShareStates.UNKNOWN)
                                .errorCode(error.code()))
                        .toList());
    }
}
