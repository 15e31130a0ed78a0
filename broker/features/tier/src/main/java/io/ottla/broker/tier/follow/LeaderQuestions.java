package io.ottla.broker.tier.follow;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.OffsetForLeaderEpochRequest;
import io.ottla.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import io.ottla.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderTopic;
import io.ottla.wire.message.OffsetForLeaderEpochResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Asks the leaders of partitions about their logs. Called and answered on the partitions' shard.
 *
 * @param peers connections on which no fetch waits for records
 */
public record LeaderQuestions(
        int nodeId, PeerCalls peers, IntFunction<Optional<PeerAddress>> addresses, int timeoutMs) {
    /** The offsets that ListOffsets knows by a special timestamp. */
    enum Place {
        LOG_START(-2, 4),
        LOCAL_START(-4, 8),
        LAST_UPLOADED(-5, 9),
        FIRST_PENDING_UPLOAD(-6, 11);

        private final long timestamp;
        private final int firstVersion;

        Place(long timestamp, int firstVersion) {
            this.timestamp = timestamp;
            this.firstVersion = firstVersion;
        }
    }

    /** Asks for an offset of partitions that have the same leader. The answer lacks those that the leader did not tell. */
    void offsets(Shard shard, List<Partition> partitions, Place place, Consumer<Map<TopicPartition, Long>> then) {
        Map<String, List<ListOffsetsPartition>> byTopic = new TreeMap<>();
        for (Partition partition : partitions) {
            byTopic.computeIfAbsent(partition.name().topic(), topic -> new ArrayList<>())
                    .add(new ListOffsetsPartition()
                            .partitionIndex(partition.name().partition())
                            .currentLeaderEpoch(partition.leadership().epoch())
                            .timestamp(place.timestamp));
        }
        List<ListOffsetsTopic> topics = new ArrayList<>();
        byTopic.forEach(
                (topic, wanted) -> topics.add(new ListOffsetsTopic().name(topic).partitions(wanted)));
        var request = new ListOffsetsRequest().replicaId(nodeId).topics(topics);
        var versions = ApiKey.LIST_OFFSETS
                .versions()
                .intersect(new VersionRange(place.firstVersion, ListOffsetsRequest.HIGHEST_VERSION));
        var call =
                new PeerCall<>(ApiKey.LIST_OFFSETS, versions, version -> request, ListOffsetsResponse::read, timeoutMs);
        ask(
                shard,
                partitions.getFirst(),
                call,
                answer -> then.accept(answer.map(LeaderQuestions::offsetsIn).orElse(Map.of())));
    }

    private static Map<TopicPartition, Long> offsetsIn(ListOffsetsResponse response) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (var topic : response.topics()) {
            topic.partitions().stream()
                    .filter(one -> one.errorCode() == ErrorCode.NONE.code() && one.offset() >= 0)
                    .forEach(one -> offsets.put(new TopicPartition(topic.name(), one.partitionIndex()), one.offset()));
        }
        return offsets;
    }

    /** Asks where an epoch ends, or the last one before it. The answer is empty after an error. */
    void endOf(Shard shard, Partition partition, int epoch, Consumer<Optional<EpochEndOffset>> then) {
        var wanted = new OffsetForLeaderPartition()
                .partition(partition.name().partition())
                .currentLeaderEpoch(partition.leadership().epoch())
                .leaderEpoch(epoch);
        var request = new OffsetForLeaderEpochRequest()
                .replicaId(nodeId)
                .topics(List.of(new OffsetForLeaderTopic()
                        .topic(partition.name().topic())
                        .partitions(List.of(wanted))));
        ApiKey api = ApiKey.OFFSET_FOR_LEADER_EPOCH;
        var call =
                new PeerCall<>(api, api.versions(), version -> request, OffsetForLeaderEpochResponse::read, timeoutMs);
        ask(shard, partition, call, answer -> then.accept(answer.flatMap(LeaderQuestions::endIn)));
    }

    private static Optional<EpochEndOffset> endIn(OffsetForLeaderEpochResponse response) {
        return response.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(end -> end.errorCode() == ErrorCode.NONE.code())
                .map(end -> new EpochEndOffset(end.leaderEpoch(), end.endOffset()))
                .findFirst();
    }

    private <R> void ask(Shard shard, Partition partition, PeerCall<R> call, Consumer<Optional<R>> then) {
        Optional<PeerAddress> leader = addresses.apply(partition.leadership().leaderId());
        if (leader.isEmpty()) {
            then.accept(Optional.empty());
            return;
        }
        peers.call(leader.get(), call, outcome -> {
            Optional<R> answer =
                    outcome instanceof Outcome.Answered<R> given ? Optional.of(given.response()) : Optional.empty();
            shard.sendEvenIfFull(turn -> then.accept(answer));
        });
    }
}
