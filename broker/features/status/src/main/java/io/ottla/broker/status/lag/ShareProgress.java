package io.ottla.broker.status.lag;

import io.ottla.broker.data.share.state.Backlog;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareStates;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.data.share.state.StateSummary;
import io.ottla.broker.peer.client.Parts;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.DescribeShareGroupOffsetsRequest.DescribeShareGroupOffsetsRequestGroup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks the share coordinators how far share groups have come. They know it also for groups without members.
 *
 * @param logStarts finds the first offsets of partitions, as far as their leaders answer
 */
record ShareProgress(
        ShareStates states, TopicsImage topics, Function<Set<TopicPartition>, Map<TopicPartition, Long>> logStarts) {
    /** More questions at once would keep the acknowledgements of workers waiting. */
    private static final int QUESTIONS_MAX = 500;

    /** Returns the progress of each group. Leaves out the partitions in which a group has no start offset yet. */
    Map<String, Map<TopicPartition, Progress>> of(List<DescribeShareGroupOffsetsRequestGroup> groups) {
        List<SharePartitionKey> keys = groups.stream().flatMap(this::keysOf).toList();
        Map<TopicPartition, Long> starts =
                logStarts.apply(keys.stream().map(this::nameOf).collect(Collectors.toSet()));
        Map<String, Map<TopicPartition, Progress>> all = new HashMap<>();
        for (var some : Parts.ofAtMost(QUESTIONS_MAX, keys)) {
            Map<SharePartitionKey, CompletableFuture<Optional<Progress>>> answers = new HashMap<>();
            some.forEach(key -> answers.put(key, ask(key, starts.getOrDefault(nameOf(key), 0L))));
            answers.forEach((key, answer) -> {
                var ofGroup = all.computeIfAbsent(key.groupId(), unused -> new TreeMap<>());
                answer.join().ifPresent(progress -> ofGroup.put(nameOf(key), progress));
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

    private TopicPartition nameOf(SharePartitionKey key) {
        return new TopicPartition(topics.topic(key.topicId()).name(), key.partition());
    }

    private CompletableFuture<Optional<Progress>> ask(SharePartitionKey key, long logStartOffset) {
        Optional<Progress> unknown = Optional.of(Progress.UNKNOWN);
        CompletableFuture<StateAnswer<StateSummary>> summary = new CompletableFuture<>();
        states.summary(key, summary::complete);
        return summary.thenCompose(answer -> answer.isFailure()
                        ? CompletableFuture.completedFuture(unknown)
                        : progressIn(key, answer.value(), logStartOffset))
                .completeOnTimeout(unknown, GroupLags.ANSWER_TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<Optional<Progress>> progressIn(
            SharePartitionKey key, StateSummary summary, long logStartOffset) {
        return summary.startOffset() == ShareStates.UNKNOWN
                ? CompletableFuture.completedFuture(Optional.empty())
                : Backlog.of(states, key, summary, logStartOffset)
                        .thenApply(backlog -> Optional.of(new Progress(backlog.startOffset(), backlog.doneCount())));
    }
}
