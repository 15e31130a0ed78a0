package io.ottla.broker.api.sharegroup;

import io.ottla.broker.coordinator.guard.remote.OtherBrokers;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.PartitionQuery;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.ottla.wire.message.ListOffsetsResponse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * Asks the leaders of partitions from where and how far consumers can read. Any thread may call it.
 *
 * @param others empty if this broker is the only one
 */
public record LogEnds(Partitions own, Optional<OtherBrokers> others) {
    private static final int ANY_EPOCH = -1;
    private static final int CONSUMER = -1;

    /** An end of a log, with the timestamp that stands for it in ListOffsets. */
    enum End {
        EARLIEST(-2),
        LATEST(-1);

        private final long timestamp;

        End(long timestamp) {
            this.timestamp = timestamp;
        }

        private long in(Partition partition) {
            return switch (this) {
                case EARLIEST -> partition.log().logStartOffset();
                case LATEST -> partition.bound(Isolation.HIGH_WATERMARK);
            };
        }
    }

    /** One end of some partitions of a topic. Leaves out those whose leader gives no answer. */
    CompletableFuture<Map<Integer, Long>> of(TopicImage topic, Collection<Integer> partitions, End end) {
        Map<Integer, List<Integer>> byLeader = partitions.stream()
                .collect(Collectors.groupingBy(
                        index -> topic.partition(index).leader(), TreeMap::new, Collectors.toList()));
        List<CompletableFuture<Map<Integer, Long>>> answers = new ArrayList<>();
        byLeader.forEach((leader, led) -> answers.add(others.filter(brokers -> brokers.nodeId() != leader)
                .flatMap(brokers -> brokers.addressOf(leader))
                .map(address -> askOther(address, topic.name(), led, end))
                .orElseGet(() -> askOwn(topic.name(), led, end))));
        return Answers.all(answers).thenApply(ofLeaders -> {
            Map<Integer, Long> ends = new HashMap<>();
            ofLeaders.forEach(ends::putAll);
            return ends;
        });
    }

    private CompletableFuture<Map<Integer, Long>> askOwn(String topic, List<Integer> partitions, End end) {
        var query = new PartitionQuery<Integer, Optional<Map.Entry<Integer, Long>>>(
                own,
                index -> new TopicPartition(topic, index),
                (partition, index, turn) -> partition.checkLeader(ANY_EPOCH) == ErrorCode.NONE
                        ? Optional.of(Map.entry(index, end.in(partition)))
                        : Optional.empty(),
                error -> Optional.empty());
        CompletableFuture<Map<Integer, Long>> ends = new CompletableFuture<>();
        query.start(
                partitions,
                found -> ends.complete(found.stream()
                        .flatMap(Optional::stream)
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue))),
                ends::completeExceptionally);
        return ends;
    }

    private CompletableFuture<Map<Integer, Long>> askOther(
            PeerAddress leader, String topic, List<Integer> partitions, End end) {
        OtherBrokers brokers = others.orElseThrow();
        ListOffsetsTopic asked = new ListOffsetsTopic()
                .name(topic)
                .partitions(partitions.stream()
                        .map(index ->
                                new ListOffsetsPartition().partitionIndex(index).timestamp(end.timestamp))
                        .toList());
        var call = new PeerCall<>(
                ApiKey.LIST_OFFSETS,
                ApiKey.LIST_OFFSETS.versions(),
                version -> new ListOffsetsRequest().replicaId(CONSUMER).topics(List.of(asked)),
                ListOffsetsResponse::read,
                brokers.timeoutMs());
        CompletableFuture<Map<Integer, Long>> ends = new CompletableFuture<>();
        brokers.peers().call(leader, call, outcome -> ends.complete(endsIn(outcome)));
        return ends;
    }

    private static Map<Integer, Long> endsIn(Outcome<ListOffsetsResponse> outcome) {
        Map<Integer, Long> ends = new HashMap<>();
        if (outcome instanceof Outcome.Answered<ListOffsetsResponse> answered) {
            answered.response().topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(partition -> partition.errorCode() == ErrorCode.NONE.code())
                    .forEach(partition -> ends.put(partition.partitionIndex(), partition.offset()));
        }
        return ends;
    }
}
