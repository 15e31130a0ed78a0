package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.Records;
import io.ottla.broker.api.Requests;
import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests consumers that read from a follower (KIP-392). */
class ConsumersOfFollowersTest {
    private static final int LEADER = 2;
    private static final int WAIT_MS = 5_000;
    private static final FollowSettings SETTINGS =
            new FollowSettings(SimulatedBroker.NODE_ID, 500, 1, 10 << 20, 1 << 20, 1_000, 30_000, true);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Requests requests = new Requests(broker);
    private final Shard shard = broker.shards.all().getFirst();
    private final ScriptedLeader leader = new ScriptedLeader(LEADER, shard);
    private Uuid topic;

    @BeforeEach
    void follow() {
        ShardWiring wiring = broker.service.partitions().wiringOf(shard);
        shard.send(turn -> wiring.table()
                .watch(
                        new ShardFollower(
                                wiring,
                                leader,
                                SETTINGS,
                                broker.service::storeRecoveryPoint,
                                new CopyThrottle(broker.service.views()::current),
                                Optional.empty()),
                        turn));
        topic = broker.createTopic("topic", 1);
        broker.elect(topic, 0, LEADER);
    }

    private void answer(PartitionData data) {
        leader.answer(data);
        broker.settle();
    }

    private Answered<FetchResponse> waitAt(long offset) {
        FetchRequest request = Requests.fetchRequest(
                        "topic", Requests.at(0, offset).currentLeaderEpoch(1))
                .maxWaitMs(WAIT_MS);
        Answered<FetchResponse> waiting = requests.sendFetch(request);
        broker.settle();
        return waiting;
    }

    @ParameterizedTest
    @ValueSource(strings = {"1", "9223372036854775807"})
    void aRecordIsSentWhenTheFollowerHearsThatItIsCommitted(String flushMessages) {
        broker.setConfig("topic", "flush.messages", flushMessages);
        Answered<FetchResponse> waiting = waitAt(0);
        answer(ScriptedLeader.records(0, 1, "a").highWatermark(0));
        broker.advance(10);
        assertThat(waiting.isAnswered()).isFalse();

        answer(new PartitionData().highWatermark(1).logStartOffset(0));

        PartitionData read = Requests.only(waiting.response());
        assertThat(Records.values(read.records())).containsExactly("0:a");
        assertThat(read.highWatermark()).isEqualTo(1);
    }

    @Test
    void theFollowerNamesItsHighWatermarkToHearOfTheNextAtOnce() {
        answer(ScriptedLeader.records(0, 1, "a", "b").highWatermark(1));

        assertThat(leader.asked().highWatermark()).isEqualTo(1);
    }

    /** The record is already committed when the follower gets it. Consumers still wait for the follower's flush. */
    @Test
    void aRecordIsSentAfterItsFlush() {
        broker.setConfig("topic", "flush.messages", "1");
        Answered<FetchResponse> waiting = waitAt(0);

        leader.answer(ScriptedLeader.records(0, 1, "a").highWatermark(1));
        broker.advance(10);

        assertThat(Records.values(Requests.only(waiting.response()).records())).containsExactly("0:a");
    }

    /** The log has the offsets 0 to 2, of which 0 is committed. */
    @ParameterizedTest
    @CsvSource({"0, NONE, 1", "1, NONE, 0", "3, NONE, 0", "4, OFFSET_OUT_OF_RANGE, 0"})
    void onlyAnOffsetOutsideOfTheLogIsAnError(long offset, ErrorCode error, int records) {
        answer(ScriptedLeader.records(0, 1, "a").highWatermark(1));
        answer(ScriptedLeader.records(1, 1, "b", "c").highWatermark(1));

        PartitionData read = requests.read("topic", 0, offset);

        assertThat(ErrorCode.forCode(read.errorCode())).isEqualTo(error);
        assertThat(Records.values(read.records())).hasSize(records);
    }

    @Test
    void anIdleSessionHearsOfANewLogStart() {
        answer(ScriptedLeader.records(0, 1, "a").highWatermark(1));
        FetchRequest request = Requests.fetchRequest("topic", Requests.at(0, 1)).sessionEpoch(0);
        int session = broker.call(requests.fetch, Requests.FETCH, request).sessionId();
        request.sessionId(session).topics(List.of());
        broker.call(requests.fetch, Requests.FETCH, request.sessionEpoch(1));

        leader.earliest = 1;
        answer(new PartitionData().highWatermark(1).logStartOffset(1));

        FetchResponse response = broker.call(requests.fetch, Requests.FETCH, request.sessionEpoch(2));
        assertThat(Requests.only(response).logStartOffset()).isEqualTo(1);
    }

    @Test
    void aNewLeaderEndsTheWait() {
        Answered<FetchResponse> waiting = waitAt(0);
        assertThat(waiting.isAnswered()).isFalse();

        broker.elect(topic, 0, 3);

        assertThat(Requests.only(waiting.response()).errorCode()).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH.code());
    }

    @Test
    void aClientThatKnowsOnlyLeadersIsSentToTheLeader() {
        FetchRequest request = Requests.fetchRequest("topic", Requests.at(0, 0));

        PartitionData read = Requests.only(broker.call(requests.fetch, 10, request));

        assertThat(read.errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
    }
}
