package io.ottla.broker.api.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.replica.FollowerId;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** For tests: a consumer or follower with a fetch session. It names only the partitions whose position has changed. */
final class SessionClient {
    static final FollowerId CONSUMER = new FollowerId(-1, -1);
    static final int WAIT_MS = 100;

    int minBytes = 1;
    int maxBytes = 1 << 20;

    private final Requests requests;
    private final FollowerId id;
    private final Map<ReplicaId, Position> positions = new LinkedHashMap<>();
    private final Set<ReplicaId> changed = new LinkedHashSet<>();
    private final Set<ReplicaId> forgotten = new LinkedHashSet<>();
    private int sessionId;
    private int epoch;
    /** Null between an answer and the next request. */
    private Answered<FetchResponse> open;

    private static final class Position {
        private Partition partition;
        private long offset;
        private int leaderEpoch;
        private long toldHighWatermark = -1;
        private long toldLogStart = -1;
    }

    SessionClient(Requests requests, FollowerId id) {
        this.requests = requests;
        this.id = id;
    }

    /** Adds a partition, or moves within it. Call this between an answer and the next request. */
    void seek(Partition partition, long offset) {
        Position position = positions.computeIfAbsent(partition.id(), any -> new Position());
        position.partition = partition;
        position.offset = offset;
        position.leaderEpoch = partition.leadership().epoch();
        changed.add(partition.id());
        forgotten.remove(partition.id());
    }

    void forget(Partition partition) {
        if (positions.size() > 1 && positions.remove(partition.id()) != null) {
            changed.remove(partition.id());
            forgotten.add(partition.id());
        }
    }

    /** Lets the next request close the session, and open another one. */
    void startOver() {
        epoch = 0;
        changed.addAll(positions.keySet());
        forgotten.clear();
    }

    /** Closes the session by a request of its own, even while a fetch waits. */
    void close() {
        requests.broker.call(
                requests.fetch,
                ReplicatedTopic.FETCH,
                request(List.of()).sessionId(sessionId).sessionEpoch(-1));
    }

    boolean isWaiting() {
        return open != null && !open.isAnswered();
    }

    /** Sends the next request, and runs nothing. */
    void send() {
        List<FetchRequest.ForgottenTopic> gone = forgotten.stream()
                .map(one ->
                        new FetchRequest.ForgottenTopic().topicId(one.topicId()).partitions(List.of(one.partition())))
                .toList();
        FetchRequest request = request(changed)
                .sessionId(sessionId)
                .sessionEpoch(epoch++)
                .maxWaitMs(WAIT_MS)
                .minBytes(minBytes)
                .maxBytes(maxBytes)
                .forgottenTopicsData(gone);
        changed.clear();
        forgotten.clear();
        open = requests.broker.send(requests.fetch, ReplicatedTopic.FETCH, request);
    }

    /** Takes the answer to the last request, if there was one, and returns its partitions. */
    List<PartitionData> receive() {
        List<PartitionData> received = new ArrayList<>();
        if (open != null) {
            FetchResponse response = open.response();
            open = null;
            assertThat(ErrorCode.forCode(response.errorCode())).isEqualTo(ErrorCode.NONE);
            sessionId = response.sessionId();
            forEach(response, this::take);
            forEach(response, (position, data) -> received.add(data));
        }
        return received;
    }

    private void take(Position position, PartitionData data) {
        position.toldHighWatermark = data.highWatermark();
        position.toldLogStart = data.logStartOffset();
        if (data.errorCode() != ErrorCode.NONE.code()) {
            seek(
                    position.partition,
                    Math.max(position.offset, position.partition.log().logStartOffset()));
        } else if (data.records().sizeInBytes() > 0) {
            var batches = Records.batches(data.records());
            assertThat(batches.getFirst().baseOffset()).isEqualTo(position.offset);
            position.offset = batches.getLast().nextOffset();
            changed.add(position.partition.id());
        }
    }

    /** Fails if a read of all partitions, without a session, finds a reason to answer the fetch that waits. */
    void assertWaitsWithReason() {
        List<PartitionData> all = new ArrayList<>();
        readAll((position, data) -> all.add(data));
        assertThat(all).allMatch(data -> data.errorCode() == ErrorCode.NONE.code());
        assertThat(all.stream().mapToInt(data -> data.records().sizeInBytes()).sum())
                .as("bytes for the waiting fetch of %s", id)
                .isLessThan(minBytes);
    }

    /** Fails if a read of all partitions, without a session, finds anything that the session has not told. */
    void assertKnowsAll() {
        readAll((position, data) -> {
            assertThat(ErrorCode.forCode(data.errorCode())).isEqualTo(ErrorCode.NONE);
            assertThat(data.records().sizeInBytes()).isZero();
            assertThat(position.toldHighWatermark).isEqualTo(data.highWatermark());
            assertThat(position.toldLogStart).isEqualTo(data.logStartOffset());
        });
    }

    private void readAll(BiConsumer<Position, PartitionData> check) {
        FetchRequest request = request(positions.keySet()).sessionEpoch(-1).maxBytes(1 << 20);
        forEach(requests.broker.call(requests.fetch, ReplicatedTopic.FETCH, request), check);
    }

    private void forEach(FetchResponse response, BiConsumer<Position, PartitionData> action) {
        response.responses()
                .forEach(topic -> topic.partitions()
                        .forEach(data -> action.accept(
                                positions.get(new ReplicaId(topic.topicId(), data.partitionIndex())), data)));
    }

    private FetchRequest request(Collection<ReplicaId> named) {
        List<FetchRequest.FetchTopic> topics = named.stream()
                .map(one -> new FetchRequest.FetchTopic()
                        .topicId(one.topicId())
                        .partitions(List.of(Requests.at(one.partition(), positions.get(one).offset)
                                .currentLeaderEpoch(positions.get(one).leaderEpoch))))
                .toList();
        return new FetchRequest()
                .replicaState(
                        new FetchRequest.ReplicaState().replicaId(id.brokerId()).replicaEpoch(id.brokerEpoch()))
                .topics(topics);
    }
}
