package io.ottla.broker.tier.follow;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.tier.ReplicaReads;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Fetches a record from a follower as a consumer would. One fetch runs at a time, since each may wait for a download, and
 * a connection answers in order. Owned by a shard.
 */
final class TrialFetches implements ReplicaReads {
    private static final int WAIT_MS = 3_000;
    private static final int TIMEOUT_MS = 30_000;
    private static final int FIRST_VERSION_WITH_TOPIC_IDS = 13;

    private final Shard shard;
    private final PeerCalls peers;
    private final IntFunction<Optional<PeerAddress>> addresses;

    /** The first one runs. */
    private final Queue<Trial> trials = new ArrayDeque<>();

    private record Trial(PeerAddress follower, FetchRequest request, Consumer<Answer> then) {}

    TrialFetches(Shard shard, PeerCalls peers, IntFunction<Optional<PeerAddress>> addresses) {
        this.shard = shard;
        this.peers = peers;
        this.addresses = addresses;
    }

    @Override
    public void read(Partition partition, int brokerId, long offset, Consumer<Answer> then) {
        Optional<PeerAddress> follower = addresses.apply(brokerId);
        if (follower.isEmpty()) {
            then.accept(Answer.UNKNOWN);
            return;
        }
        trials.add(new Trial(follower.get(), requestFor(partition, offset), then));
        if (trials.size() == 1) {
            sendFirst();
        }
    }

    private static FetchRequest requestFor(Partition partition, long offset) {
        var wanted = new FetchRequest.FetchPartition()
                .partition(partition.name().partition())
                .currentLeaderEpoch(partition.leadership().epoch())
                .fetchOffset(offset)
                .partitionMaxBytes(1);
        var topic = new FetchRequest.FetchTopic().topicId(partition.topicId()).partitions(List.of(wanted));
        return new FetchRequest().maxWaitMs(WAIT_MS).minBytes(1).maxBytes(1).topics(List.of(topic));
    }

    private void sendFirst() {
        Trial trial = trials.element();
        var versions = ApiKey.FETCH
                .versions()
                .intersect(new VersionRange(FIRST_VERSION_WITH_TOPIC_IDS, FetchRequest.HIGHEST_VERSION));
        PeerCall<Answer> call = new PeerCall<>(
                ApiKey.FETCH,
                versions,
                version -> trial.request(),
                (in, version) -> answerIn(FetchResponse.read(in, version)),
                TIMEOUT_MS);
        peers.call(trial.follower(), call, outcome -> {
            Answer answer = outcome instanceof Outcome.Answered<Answer> given ? given.response() : Answer.UNKNOWN;
            shard.sendEvenIfFull(turn -> answered(answer));
        });
    }

    private void answered(Answer answer) {
        Trial done = trials.remove();
        if (!trials.isEmpty()) {
            sendFirst();
        }
        done.then().accept(answer);
    }

    private static Answer answerIn(FetchResponse response) {
        return response.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .findFirst()
                .map(TrialFetches::answerIn)
                .orElse(Answer.UNKNOWN);
    }

    private static Answer answerIn(FetchResponse.PartitionData data) {
        if (data.errorCode() == ErrorCode.KAFKA_STORAGE_ERROR.code()) {
            return Answer.MISSING;
        }
        return data.records() != null && data.records().sizeInBytes() > 0 ? Answer.DELIVERED : Answer.UNKNOWN;
    }
}
