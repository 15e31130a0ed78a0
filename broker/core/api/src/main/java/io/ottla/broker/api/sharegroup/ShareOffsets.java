package io.ottla.broker.api.sharegroup;

import io.ottla.broker.data.share.state.Backlog;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestTopic;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponsePartition;
import io.ottla.wire.message.DescribeShareGroupOffsetsResponse.DescribeShareGroupOffsetsResponseTopic;
import java.util.Map;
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
        Map<Integer, CompletableFuture<StateSummary>> summaries = new TreeMap<>();
        asked.partitions().stream()
                .filter(topic.partitions()::containsKey)
                .distinct()
                .forEach(index -> summaries.put(index, summaryOf(new SharePartitionKey(groupId, topic.id(), index))));
        return Answers.all(summaries.values())
                .thenCompose(all -> lags(groupId, topic, summaries))
                .thenApply(lags -> {
                    DescribeShareGroupOffsetsResponseTopic answer =
                            unknown(asked, ErrorCode.NONE).topicId(topic.id());
                    for (var partition : answer.partitions()) {
                        int index = partition.partitionIndex();
                        if (summaries.containsKey(index)) {
                            StateSummary summary = summaries.get(index).join();
                            partition.startOffset(summary.startOffset()).leaderEpoch(summary.leaderEpoch());
                        }
                        if (lags.containsKey(index)) {
                            partition.lag(lags.get(index).join());
                        }
                    }
                    return answer;
                });
    }

    /** As in Kafka, an unreadable state is no error. */
    private CompletableFuture<StateSummary> summaryOf(SharePartitionKey key) {
        CompletableFuture<StateSummary> summary = new CompletableFuture<>();
        states.get().summary(key, answer -> summary.complete(answer.isFailure() ? StateSummary.NONE : answer.value()));
        return summary;
    }

    /** The lags that are known, by partition. All futures in the arguments and in the result are complete. */
    private CompletableFuture<Map<Integer, CompletableFuture<Long>>> lags(
            String groupId, TopicImage topic, Map<Integer, CompletableFuture<StateSummary>> summaries) {
        var starts = logEnds.of(topic, summaries.keySet(), LogEnds.End.EARLIEST);
        var ends = logEnds.of(topic, summaries.keySet(), LogEnds.End.LATEST);
        return CompletableFuture.allOf(starts, ends).thenCompose(both -> {
            Map<Integer, CompletableFuture<Long>> lags = new TreeMap<>();
            ends.join().forEach((index, endOffset) -> {
                StateSummary summary = summaries.get(index).join();
                Long logStartOffset = starts.join().get(index);
                if (logStartOffset != null
                        && summary.startOffset() != ShareStates.UNKNOWN
                        && summary.deliveryCompleteCount() != ShareStates.UNKNOWN) {
                    var key = new SharePartitionKey(groupId, topic.id(), index);
                    lags.put(
                            index,
                            Backlog.of(states.get(), key, summary, logStartOffset)
                                    .thenApply(backlog -> backlog.size(endOffset)));
                }
            });
            return Answers.all(lags.values()).thenApply(all -> lags);
        });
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
