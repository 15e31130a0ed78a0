package io.ottla.broker.data.follow;

import io.ottla.broker.data.follow.lane.Lanes;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerCall;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.ListOffsetsRequest;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsPartition;
import io.ottla.wire.message.ListOffsetsRequest.ListOffsetsTopic;
import io.ottla.wire.message.ListOffsetsResponse;
import io.ottla.wire.message.ListOffsetsResponse.ListOffsetsPartitionResponse;
import io.ottla.wire.message.OffsetForLeaderEpochRequest;
import io.ottla.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderPartition;
import io.ottla.wire.message.OffsetForLeaderEpochRequest.OffsetForLeaderTopic;
import io.ottla.wire.message.OffsetForLeaderEpochResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Sends the requests of a shard to leaders on other brokers. Owned by the shard. */
final class LeaderConnections implements Leaders {
    private final AnswersToShard answers;
    private final Lanes lanes;
    private final FollowSettings settings;
    private final Map<Integer, Lanes.Seat> seats = new HashMap<>();

    LeaderConnections(AnswersToShard answers, Lanes lanes, FollowSettings settings) {
        this.answers = answers;
        this.lanes = lanes;
        this.settings = settings;
    }

    private Lanes.Seat seatAt(int leader) {
        return seats.computeIfAbsent(leader, id -> lanes.newSeat(answers.shard().index(), id));
    }

    @Override
    public Leaders forCatchUp() {
        return new LeaderConnections(answers, lanes.forCatchUp(), settings);
    }

    @Override
    public void fetch(int leader, FetchRequest request, Receiver<FetchResponse> then) {
        seatAt(leader).fetch(request, outcome -> answers.tell(turn -> then.accept(outcome, turn)));
    }

    @Override
    public void endWait(int leader) {
        seatAt(leader).endWait();
    }

    @Override
    public void endSession(int leader) {
        seatAt(leader).leave();
    }

    @Override
    public void lookAgain(int leader) {
        seatAt(leader).calls().lookAgain(leader);
    }

    @Override
    public void refused(int leader, String why) {
        seatAt(leader).calls().refusals().add(leader, why);
    }

    @Override
    public void offset(int leader, TopicPartition partition, int leaderEpoch, End end, Receiver<Long> then) {
        call(
                leader,
                listOffsets(Map.of(partition, leaderEpoch), end),
                outcome -> answers.tell(turn -> then.accept(offsetIn(outcome), turn)));
    }

    @Override
    public void logStarts(
            int leader, Map<TopicPartition, Integer> leaderEpochs, Receiver<Map<TopicPartition, Long>> then) {
        call(
                leader,
                listOffsets(leaderEpochs, End.EARLIEST),
                outcome -> answers.tell(turn -> then.accept(startsIn(outcome, leaderEpochs.keySet()), turn)));
    }

    private PeerCall<ListOffsetsResponse> listOffsets(Map<TopicPartition, Integer> leaderEpochs, End end) {
        Map<String, ListOffsetsTopic> topics = new LinkedHashMap<>();
        leaderEpochs.forEach((partition, leaderEpoch) -> topics.computeIfAbsent(
                        partition.topic(), name -> new ListOffsetsTopic().name(name))
                .partitions()
                .add(new ListOffsetsPartition()
                        .partitionIndex(partition.partition())
                        .currentLeaderEpoch(leaderEpoch)
                        .timestamp(end.timestamp)));
        ListOffsetsRequest request =
                new ListOffsetsRequest().replicaId(settings.nodeId()).topics(new ArrayList<>(topics.values()));
        return new PeerCall<>(
                ApiKey.LIST_OFFSETS,
                ApiKey.LIST_OFFSETS.versions().intersect(new VersionRange(4, ListOffsetsRequest.HIGHEST_VERSION)),
                version -> request,
                ListOffsetsResponse::read,
                settings.timeoutMs());
    }

    private static Outcome<Map<TopicPartition, Long>> startsIn(
            Outcome<ListOffsetsResponse> outcome, Set<TopicPartition> asked) {
        if (!(outcome instanceof Outcome.Answered<ListOffsetsResponse> answer)) {
            return new Outcome.TimedOut<>();
        }
        Map<TopicPartition, Long> starts = new HashMap<>();
        for (var topic : answer.response().topics()) {
            for (ListOffsetsPartitionResponse found : topic.partitions()) {
                TopicPartition name = new TopicPartition(topic.name(), found.partitionIndex());
                if (found.errorCode() == ErrorCode.NONE.code()) {
                    starts.put(name, found.offset());
                } else if (found.errorCode() == ErrorCode.TOPIC_AUTHORIZATION_FAILED.code()) {
                    starts.put(name, Long.MAX_VALUE);
                }
            }
        }
        starts.keySet().retainAll(asked);
        return new Outcome.Answered<>(starts, answer.version());
    }

    private static Outcome<Long> offsetIn(Outcome<ListOffsetsResponse> outcome) {
        if (outcome instanceof Outcome.Answered<ListOffsetsResponse> answer) {
            Optional<ListOffsetsPartitionResponse> found = answer.response().topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .findFirst();
            if (found.isPresent() && found.get().errorCode() == ErrorCode.NONE.code()) {
                return new Outcome.Answered<>(found.get().offset(), answer.version());
            }
        }
        return new Outcome.TimedOut<>();
    }

    @Override
    public void endOfEpoch(int leader, TopicPartition partition, int leaderEpoch, int epoch, Receiver<Long> then) {
        var wanted = new OffsetForLeaderPartition()
                .partition(partition.partition())
                .currentLeaderEpoch(leaderEpoch)
                .leaderEpoch(epoch);
        var request = new OffsetForLeaderEpochRequest()
                .replicaId(settings.nodeId())
                .topics(List.of(
                        new OffsetForLeaderTopic().topic(partition.topic()).partitions(List.of(wanted))));
        ApiKey api = ApiKey.OFFSET_FOR_LEADER_EPOCH;
        var call = new PeerCall<>(
                api, api.versions(), version -> request, OffsetForLeaderEpochResponse::read, settings.timeoutMs());
        call(leader, call, outcome -> answers.tell(turn -> then.accept(endIn(outcome), turn)));
    }

    private static Outcome<Long> endIn(Outcome<OffsetForLeaderEpochResponse> outcome) {
        if (outcome instanceof Outcome.Answered<OffsetForLeaderEpochResponse> answer) {
            var found = answer.response().topics().stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .findFirst();
            if (found.isPresent() && found.get().errorCode() == ErrorCode.NONE.code()) {
                return new Outcome.Answered<>(found.get().endOffset(), answer.version());
            }
        }
        return new Outcome.TimedOut<>();
    }

    private <R> void call(int leader, PeerCall<R> call, Consumer<Outcome<R>> then) {
        seatAt(leader).calls().call(leader, call, then);
    }
}
