package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a follower after a restart of its leader. The leader has forgotten the fetch session. The follower begins a new
 * session at once, because producers with {@code acks=all} wait until it has their records.
 */
class DroppedSessionTest {
    private static final int LEADER = 2;
    private static final FollowSettings SETTINGS =
            new FollowSettings(SimulatedBroker.NODE_ID, 500, 1, 10 << 20, 1 << 20, 1_000, 30_000, false);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final ScriptedLeader leader =
            new ScriptedLeader(LEADER, broker.shards.all().getFirst());

    private Uuid topic;

    @BeforeEach
    void follow() {
        Shard shard = broker.shards.all().getFirst();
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

    private void refuse(ErrorCode error) {
        leader.refuse(error);
        broker.settle();
    }

    @Test
    void aNewSessionBeginsAtOnce() {
        leader.sessionId = 7;
        leader.answer(new PartitionData());
        broker.settle();
        assertThat(leader.fetches.getFirst().sessionId()).isEqualTo(7);

        refuse(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);

        assertThat(leader.fetches.getFirst().sessionId()).isZero();
        assertThat(leader.asked().fetchOffset()).isZero();
    }

    @Test
    void aBrokerThatLeadsAgainIsAskedForANewSession() {
        leader.sessionId = 7;
        leader.answer(ScriptedLeader.records(0, 1, "a"));
        broker.settle();
        broker.elect(topic, 0, 3);
        leader.answer(new PartitionData());
        broker.settle();

        broker.elect(topic, 0, LEADER);

        assertThat(leader.fetches.getFirst().sessionId()).isZero();
        assertThat(leader.fetches.getFirst().sessionEpoch()).isZero();
    }

    @Test
    void aPartitionWithOnlyANewHighWatermarkIsNamedAgainOnlyInANewSession() {
        leader.sessionId = 7;
        leader.answer(ScriptedLeader.records(0, 1, "a"));
        broker.settle();
        leader.answer(new PartitionData().highWatermark(1));
        broker.settle();
        assertThat(broker.partition("topic", 0).highWatermark()).isEqualTo(1);
        assertThat(leader.fetches.getFirst().topics()).isEmpty();
        assertThat(leader.fetches.getFirst().forgottenTopicsData()).isEmpty();

        refuse(ErrorCode.FETCH_SESSION_ID_NOT_FOUND);

        assertThat(leader.asked().fetchOffset()).isEqualTo(1);
    }

    /** A leader fills its answer in the order of the request, and a batch may fit only as the first. */
    @Test
    void withoutASessionABusyPartitionStarvesNoOther() {
        Uuid other = broker.createTopic("other", 1);
        broker.elect(other, 0, LEADER);
        leader.answer(topic, new PartitionData());
        broker.settle();

        List<Uuid> served = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            Uuid first = leader.fetches.getFirst().topics().getFirst().topicId();
            served.add(first);
            leader.answer(first, ScriptedLeader.records(leader.asked().fetchOffset(), 1, "a"));
            broker.settle();
        }

        assertThat(served).containsOnly(topic, other);
        assertThat(served.subList(2, 4)).isEqualTo(served.subList(0, 2));
    }

    @Test
    void withoutASessionABusyPartitionDoesNotKeepThePlaceOfItsIdleSibling() {
        Uuid pair = broker.createTopic("pair", 2);
        Uuid other = broker.createTopic("other", 1);
        broker.elect(pair, 0, LEADER);
        broker.elect(pair, 1, LEADER);
        broker.elect(other, 0, LEADER);
        leader.answer(topic, new PartitionData());
        broker.settle();

        leader.answer(pair, ScriptedLeader.records(0, 1, "a").partitionIndex(1));
        broker.settle();

        var last = leader.fetches.getFirst().topics().getLast();
        assertThat(last.topicId()).isEqualTo(pair);
        assertThat(last.partitions().getLast().partition()).isOne();
    }

    @Test
    void anAnswerThatCannotBeProcessedIsFollowedByANewSession() {
        leader.sessionId = 7;
        leader.answer(null);

        broker.advance(2L * SETTINGS.backoffMs());

        assertThat(leader.fetches).hasSize(1);
        assertThat(leader.fetches.getFirst().sessionId()).isZero();
    }

    @Test
    void aRefusalWithoutASessionIsFollowedByAPause() {
        refuse(ErrorCode.UNKNOWN_TOPIC_ID);
        assertThat(leader.fetches).isEmpty();

        broker.advance(100);

        assertThat(leader.fetches).hasSize(1);
    }
}
