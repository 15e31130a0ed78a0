package io.ottla.broker.observe.lag;

import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Asks the share coordinators how far share groups have come. They know it also for groups without members. */
record ShareProgress(ShareStates states, TopicsImage topics) {
    /** More questions at once would keep the acknowledgements of workers waiting. */
    private static final int QUESTIONS_MAX = 500;

    /** Returns the progress of each group. Leaves out the partitions in which a group has no start offset yet. */
    Map<String, Map<TopicPartition, Progress>> of(List<DescribeShareGroupOffsetsRequestGroup> groups) {
        List<SharePartitionKey> keys = groups.stream().flatMap(this::keysOf).toList();
        Map<String, Map<TopicPartition, Progress>> all = new HashMap<>();
        for (int from = 0; from < keys.size(); from += QUESTIONS_MAX) {
            Map<SharePartitionKey, CompletableFuture<Optional<Progress>>> answers = new HashMap<>();
            keys.subList(from, Math.min(keys.size(), from + QUESTIONS_MAX)).forEach(key -> answers.put(key, ask(key)));
            answers.forEach((key, answer) -> {
                var name = new TopicPartition(topics.topic(key.topicId()).name(), key.partition());
                var ofGroup = all.computeIfAbsent(key.groupId(), unused -> new TreeMap<>());
                answer.join().ifPresent(progress -> ofGroup.put(name, progress));
            });
        }
        return all;
    }

    private Stream<SharePartitionKey> keysOf(DescribeShareGroupOffsetsRequestGroup group) {
        return group.topics().stream().flatMap(named -> {
            TopicImage topic = topics.topic(named.topicName());
            return topic == null
                    ? Stream.empty()
                    : named.partitions().stream()
                            .map(index -> new SharePartitionKey(group.groupId(), topic.id(), index));
        });
    }

    private CompletableFuture<Optional<Progress>> ask(SharePartitionKey key) {
        Optional<Progress> unknown = Optional.of(Progress.UNKNOWN);
        CompletableFuture<Optional<Progress>> progress = new CompletableFuture<>();
        states.summary(key, answer -> progress.complete(answer.isFailure() ? unknown : progressIn(answer.value())));
        return progress.completeOnTimeout(unknown, GroupLags.ANSWER_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private static Optional<Progress> progressIn(StateSummary summary) {
        return summary.startOffset() == ShareStates.UNKNOWN
                ? Optional.empty()
                : Optional.of(new Progress(summary.startOffset(), Math.max(0, summary.deliveryCompleteCount())));
    }
}
