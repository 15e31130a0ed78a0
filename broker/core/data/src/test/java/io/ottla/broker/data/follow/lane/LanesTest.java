package io.ottla.broker.data.follow.lane;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchRequest.FetchPartition;
import io.ottla.wire.message.FetchRequest.FetchTopic;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.FetchableTopicResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Four shards copy from one leader. Each has the partition with its own number. */
class LanesTest {
    private static final Uuid TOPIC = new Uuid(1, 1);
    private static final int WAIT_MS = 500;

    private final ManualLoop loop = new ManualLoop();
    private final List<Leader> connections = new ArrayList<>();
    private final Lanes lanes = loop.lanes(4, this::connect, () -> 1);
    private final List<Fetcher> shards =
            IntStream.range(0, 4).mapToObj(Fetcher::new).toList();
    private final Leader leader = connections.getFirst();

    @BeforeEach
    void joinAll() {
        shards.forEach(Fetcher::fetch);
        leader.answer(0, 0);
        leader.answer(0, 1, 2, 3);
        shards.forEach(shard -> shard.answers = 0);
        leader.hurries = 0;
        leader.frees = 0;
    }

    @Test
    void oneRequestServesAllShardsAndOnlyThoseWithNewsRun() {
        leader.answer(10, 1, 3);

        assertThat(connections).hasSize(1);
        assertThat(shards).extracting(shard -> shard.answers).containsExactly(0, 1, 0, 1);
        assertThat(leader.offsets).isEqualTo(Map.of(0, 0L, 1, 10L, 2, 0L, 3, 10L));
        assertThat(leader.frees).isOne();
        assertThat(leader.hurries).isZero();
    }

    @Test
    void kafkaWaitsOnlyBrieflyWhileReplicasCatchUp() {
        loop.leadersCanBeHurried = false;
        Lanes.Seat seat = lanes.forCatchUp().newSeat(0, 2);
        seat.fetch(new FetchRequest(), outcome -> seat.leave());
        leader.answer(0);
        assertThat(leader.waitMs).isEqualTo(Lane.PATIENCE_MS);

        connections.getLast().answer(0);
        leader.answer(0);
        assertThat(leader.waitMs).isEqualTo(WAIT_MS);
    }

    @Test
    void aNewSessionClosesTheLastOne() {
        shards.forEach(shard -> shard.isLate = true);
        leader.answer(0);
        shards.forEach(shard -> shard.seat.leave());
        shards.getFirst().session = 0;
        shards.getFirst().fetch();
        assertThat(leader.closedSessionId).isEqualTo(leader.sessionId);
    }

    @Test
    void theFetchOfAnIdleShardEndsWhileOthersAreBusy() {
        loop.advance(WAIT_MS);
        leader.answer(10, 1);

        assertThat(shards).allMatch(shard -> shard.answers == 1);
    }

    @Test
    void aLateShardIsLeftOutAndKeepsItsRecords() {
        shards.get(1).isLate = true;
        leader.answer(10, 1, 3);
        assertThat(leader.receiver).isNull();

        loop.advance(Lane.PATIENCE_MS);
        assertThat(leader.offsets).containsOnlyKeys(0, 2, 3);
        assertThat(leader.frees).isZero();

        shards.get(1).fetch();
        assertThat(leader.frees).isOne();
        assertThat(leader.hurries).isOne();
        leader.answer(0);
        assertThat(leader.offsets).containsEntry(1, 10L);
    }

    @Test
    void aLeaderThatCannotBeHurriedWaitsOnlyBrieflyWithoutALateShard() {
        loop.leadersCanBeHurried = false;
        shards.get(1).isLate = true;
        leader.answer(10, 1);
        loop.advance(Lane.PATIENCE_MS);
        assertThat(leader.waitMs).isEqualTo(Lane.PATIENCE_MS);

        shards.get(1).fetch();
        leader.answer(0);
        assertThat(leader.waitMs).isEqualTo(WAIT_MS);
    }

    @Test
    void shardsThatWorkLongOnTheLanesThreadAreAllInTheNextRequest() {
        shards.forEach(shard -> shard.workMs = Lane.PATIENCE_MS);
        leader.answer(10, 1, 2, 3);

        assertThat(leader.offsets).isEqualTo(Map.of(0, 0L, 1, 10L, 2, 10L, 3, 10L));
        assertThat(leader.frees).isOne();
        assertThat(leader.hurries).isZero();
    }

    @Test
    void shardsThatKeepWorkingLongGetMoreLanes() {
        shards.forEach(shard -> shard.workMs = Lane.PATIENCE_MS);
        for (int answers = 0; answers < 100 && connections.size() == 1; answers++) {
            leader.answer(10, 0, 1);
        }

        assertThat(connections).hasSize(2);
    }

    /** The first partitions may fill each answer. */
    @Test
    void withoutASessionTheShardsComeFirstByTurns() {
        leader.sessionId = 0;
        leader.end(new Outcome.TimedOut<>());
        List<Integer> firsts = new ArrayList<>();
        while (firsts.size() < shards.size()) {
            leader.answer(0, 0, 1, 2, 3);
            firsts.add(leader.topics.getFirst().partitions().getFirst().partition());
        }

        assertThat(firsts).containsExactlyInAnyOrder(0, 1, 2, 3);
    }

    @Test
    void aRequestKeepsTheShardsOrderOfPartitions() {
        Uuid other = new Uuid(2, 2);
        List<FetchTopic> asked = List.of(topicWith(TOPIC, 0), topicWith(other, 0), topicWith(TOPIC, 1));
        MergedSession session = new MergedSession();

        session.add(0, new FetchRequest().topics(asked), 0);

        assertThat(session.next(0).topics()).extracting(FetchTopic::topicId).containsExactly(TOPIC, other, TOPIC);
    }

    private static FetchTopic topicWith(Uuid id, int partition) {
        return new FetchTopic().topicId(id).partitions(List.of(new FetchPartition().partition(partition)));
    }

    /** The shard that comes first gets the records, and so is the last to fetch again. */
    @Test
    void withoutASessionTheShardWithRecordsDoesNotStayFirst() {
        leader.sessionId = 0;
        leader.end(new Outcome.TimedOut<>());
        List<Integer> firsts = new ArrayList<>();
        while (firsts.size() < shards.size()) {
            Fetcher first =
                    shards.get(leader.topics.getFirst().partitions().getFirst().partition());
            first.isLate = true;
            leader.answer(0, 0, 1, 2, 3);
            first.isLate = false;
            first.fetch();
            firsts.add(leader.topics.getFirst().partitions().getFirst().partition());
        }

        assertThat(firsts).containsExactlyInAnyOrder(0, 1, 2, 3);
    }

    @Test
    void aRequestThatCannotBeSentEndsAllFetches() {
        leader.failsOnce = true;
        leader.answer(10, 1);

        assertThat(shards).extracting(shard -> shard.answers).containsExactly(1, 2, 1, 1);
        assertThat(leader.receiver).isNotNull();
    }

    @Test
    void aShardWithoutPartitionsHoldsNobodyUp() {
        shards.get(1).isLate = true;
        leader.answer(10, 1);
        shards.get(1).seat.leave();

        assertThat(leader.frees).isOne();
        assertThat(leader.offsets).containsOnlyKeys(0, 2, 3);
    }

    @Test
    void aFailureEndsAllFetchesAndTheSession() {
        leader.offsets.clear();

        leader.end(new Outcome.TimedOut<>());
        assertThat(shards).allMatch(shard -> shard.answers == 1);

        leader.answer(0, 0);
        assertThat(leader.offsets).containsOnlyKeys(0, 1, 2, 3);
    }

    @Test
    void lanesFollowTheSizeOfTheAnswers() {
        answerAll(1_000, 10 * LaneCount.WINDOW_MS);
        assertThat(connections).hasSize(4).allMatch(each -> each.offsets.size() == 1);

        answerAll(1, 3 * LaneCount.QUIET_MS);
        assertThat(connections).filteredOn(each -> each.receiver != null).containsExactly(leader);
        assertThat(leader.offsets).containsOnlyKeys(0, 1, 2, 3);
    }

    @Test
    void anIdleLaneWaitsLongerUntilItsNextRecord() {
        loop.advance(IdleWait.AFTER_MS);
        leader.answer(0);
        assertThat(leader.waitMs).isEqualTo(1_400);

        leader.answer(10, 1);
        assertThat(leader.waitMs).isEqualTo(WAIT_MS);
    }

    private void answerAll(int bytes, long forMs) {
        for (long ms = 0; ms < forMs; ms += 100) {
            loop.advance(100);
            for (Leader each : List.copyOf(connections)) {
                if (each.receiver != null) {
                    each.answer(bytes, each.offsets.keySet().toArray(Integer[]::new));
                }
            }
        }
    }

    private PeerCalls connect() {
        connections.add(new Leader());
        return connections.getLast();
    }

    /** Its offset counts the bytes that it has got. */
    private final class Fetcher {
        private final int partition;
        private final Lanes.Seat seat;
        private int session;
        private long offset;
        private long askedOffset;
        private int answers;
        private boolean isLate;
        private int workMs;

        Fetcher(int shard) {
            partition = shard;
            seat = lanes.newSeat(shard, 2);
        }

        void fetch() {
            FetchPartition position = new FetchPartition().partition(partition).fetchOffset(offset);
            FetchTopic topic = new FetchTopic().topicId(TOPIC).partitions(List.of(position));
            List<FetchTopic> changed = session != 0 && offset == askedOffset ? List.of() : List.of(topic);
            askedOffset = offset;
            seat.fetch(new FetchRequest().sessionId(session).maxWaitMs(WAIT_MS).topics(changed), this::take);
        }

        private void take(Outcome<FetchResponse> outcome) {
            answers++;
            loop.advance(workMs);
            FetchResponse response =
                    outcome instanceof Outcome.Answered<FetchResponse> answer ? answer.response() : new FetchResponse();
            session = response.sessionId();
            response.responses()
                    .forEach(topic -> topic.partitions().forEach(data -> {
                        assertThat(data.partitionIndex()).isEqualTo(partition);
                        offset += ((BufferRecords) data.records()).buffer().remaining();
                    }));
            if (!isLate) {
                fetch();
            }
        }
    }

    /** The leader's end of one connection. */
    private static final class Leader implements PeerCalls {
        private final Map<Integer, Long> offsets = new TreeMap<>();
        /** Null while no fetch is open. */
        private Consumer<Outcome<FetchResponse>> receiver;

        private int hurries;
        private int frees;
        private int waitMs;
        private int closedSessionId;
        private List<FetchTopic> topics;
        private int sessionId = 7;
        private boolean failsOnce;

        @Override
        @SuppressWarnings("unchecked")
        public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
            if (!(call.body().apply(FetchRequest.HIGHEST_VERSION) instanceof FetchRequest request)) {
                hurries++;
                return;
            }
            assertThat(receiver).as("the open fetch").isNull();
            if (failsOnce) {
                failsOnce = false;
                throw new IllegalStateException("a failure for the test");
            }
            waitMs = request.maxWaitMs();
            topics = request.topics();
            receiver = outcome -> then.accept((Outcome<R>) outcome);
            if (request.sessionEpoch() == 0) {
                closedSessionId = request.sessionId();
                offsets.clear();
            }
            request.topics()
                    .forEach(topic ->
                            topic.partitions().forEach(one -> offsets.put(one.partition(), one.fetchOffset())));
            request.forgottenTopicsData().forEach(topic -> topic.partitions().forEach(offsets::remove));
        }

        void answer(int bytes, Integer... partitions) {
            FetchResponse response = new FetchResponse()
                    .sessionId(sessionId)
                    .responses(Stream.of(partitions)
                            .map(partition -> new PartitionData()
                                    .partitionIndex(partition)
                                    .records(new BufferRecords(ByteBuffer.allocate(bytes))))
                            .map(data ->
                                    new FetchableTopicResponse().topicId(TOPIC).partitions(List.of(data)))
                            .toList());
            end(new Outcome.Answered<>(response, FetchRequest.HIGHEST_VERSION, () -> frees++));
        }

        void end(Outcome<FetchResponse> outcome) {
            var open = receiver;
            receiver = null;
            open.accept(outcome);
        }

        @Override
        public void lookAgain(PeerAddress node) {}

        @Override
        public void close() {}
    }
}
