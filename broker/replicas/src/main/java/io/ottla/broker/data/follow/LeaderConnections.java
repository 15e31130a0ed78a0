package io.ottla.broker.data.follow;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.Refusal;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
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
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;

/** Sends the requests of a shard to leaders on other brokers. Owned by the shard. */
final class LeaderConnections implements Leaders {
    /** From version 15 on, fetches contain the broker's epoch. All brokers of Kafka 4 support this version. */
    private static final VersionRange FETCH_VERSIONS =
            ApiKey.FETCH.versions().intersect(new VersionRange(15, FetchRequest.HIGHEST_VERSION));

    private static final long ADDRESS_RETRY_MS = 100;
    private static final long REGISTRATION_RETRY_MS = 50;

    private final AnswersToShard answers;
    private final PeerCalls peers;
    private final IntFunction<Optional<PeerAddress>> addresses;
    private final FollowSettings settings;
    private final LongSupplier brokerEpoch;

    /**
     * @param peers connections for this class only. Other requests would wait behind a fetch
     * @param addresses takes a broker's id, and returns the address for requests from other brokers; empty while the
     *     broker is unknown
     * @param brokerEpoch the epoch of this broker's registration; -1 before that
     */
    LeaderConnections(
            AnswersToShard answers,
            PeerCalls peers,
            IntFunction<Optional<PeerAddress>> addresses,
            FollowSettings settings,
            LongSupplier brokerEpoch) {
        this.answers = answers;
        this.peers = peers;
        this.addresses = addresses;
        this.settings = settings;
        this.brokerEpoch = brokerEpoch;
    }

    /**
     * Nothing is fetched before this broker is registered. Otherwise the leader could add this replica to the in-sync
     * replicas too early. The registration would then remove the replica again, even if it is the last one in sync.
     */
    @Override
    public void fetch(int leader, FetchRequest request, Receiver<FetchResponse> then) {
        long epoch = brokerEpoch.getAsLong();
        if (epoch < 0) {
            Refusal refusal =
                    new Refusal(Refusal.Cause.UNREACHABLE, "this broker is not registered yet", REGISTRATION_RETRY_MS);
            answers.tell(turn -> then.accept(new Outcome.Refused<>(refusal), turn));
            return;
        }
        request.replicaState(
                new FetchRequest.ReplicaState().replicaId(settings.nodeId()).replicaEpoch(epoch));
        PeerCall<FetchResponse> call = new PeerCall<>(
                ApiKey.FETCH, FETCH_VERSIONS, version -> request, FetchResponse::read, settings.timeoutMs());
        call(leader, call, outcome -> answers.tell(turn -> then.accept(outcome, turn)));
    }

    /**
     * Ends the wait of this shard's fetch at the leader. An Ottla leader answers a follower's waiting fetch when the
     * next request arrives. So this method sends any request, and ignores the answer.
     */
    @Override
    public void endWait(int leader) {
        PeerCall<ApiVersionsResponse> any = new PeerCall<>(
                ApiKey.API_VERSIONS,
                ApiKey.API_VERSIONS.versions(),
                version -> new ApiVersionsRequest().clientSoftwareName("ottla").clientSoftwareVersion("1"),
                ApiVersionsResponse::read,
                settings.timeoutMs());
        call(leader, any, outcome -> {});
    }

    @Override
    public void lookAgain(int leader) {
        addresses.apply(leader).ifPresent(peers::lookAgain);
    }

    @Override
    public void freeRecords(int leader) {
        addresses.apply(leader).ifPresent(peers::freeAnswers);
    }

    @Override
    public void offset(int leader, TopicPartition partition, int leaderEpoch, End end, Receiver<Long> then) {
        ListOffsetsRequest request = new ListOffsetsRequest()
                .replicaId(settings.nodeId())
                .topics(List.of(new ListOffsetsTopic()
                        .name(partition.topic())
                        .partitions(List.of(new ListOffsetsPartition()
                                .partitionIndex(partition.partition())
                                .currentLeaderEpoch(leaderEpoch)
                                .timestamp(end.timestamp)))));
        PeerCall<ListOffsetsResponse> call = new PeerCall<>(
                ApiKey.LIST_OFFSETS,
                ApiKey.LIST_OFFSETS.versions().intersect(new VersionRange(4, ListOffsetsRequest.HIGHEST_VERSION)),
                version -> request,
                ListOffsetsResponse::read,
                settings.timeoutMs());
        call(leader, call, outcome -> answers.tell(turn -> then.accept(offsetIn(outcome), turn)));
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
        Optional<PeerAddress> address = addresses.apply(leader);
        if (address.isPresent()) {
            peers.call(address.get(), call, then);
        } else {
            then.accept(new Outcome.Refused<>(new Refusal(
                    Refusal.Cause.UNKNOWN_HOST, "broker " + leader + " is not registered", ADDRESS_RETRY_MS)));
        }
    }
}
