package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.ConfigRecord;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests that a follower copies throttled replicas no faster than {@code follower.replication.throttled.rate} permits.
 * The topic's {@code follower.replication.throttled.replicas} names these replicas.
 */
class ThrottledCopyTest {
    private static final int LEADER = 2;
    private static final FollowSettings SETTINGS =
            new FollowSettings(SimulatedBroker.NODE_ID, 500, 1, 10 << 20, 1 << 20, 1_000, 30_000, false);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Shard shard = broker.shards.all().getFirst();
    private final ScriptedLeader leader = new ScriptedLeader(LEADER, shard);

    @BeforeEach
    void follow() {
        ShardWiring wiring = broker.service.partitions().wiringOf(shard);
        CopyThrottle throttle = new CopyThrottle(broker.service.views()::current);
        shard.send(turn -> wiring.table()
                .watch(
                        new ShardFollower(
                                wiring,
                                leader,
                                SETTINGS,
                                broker.service::storeRecoveryPoint,
                                throttle,
                                Optional.empty()),
                        turn));
        Uuid topic = broker.createTopic("topic", 1);
        broker.elect(topic, 0, LEADER);
        permit(10);
    }

    private void permit(int bytesPerSecond) {
        broker.apply(new ConfigRecord()
                .resourceType((byte) 4)
                .resourceName(Integer.toString(SimulatedBroker.NODE_ID))
                .name("follower.replication.throttled.rate")
                .value(Integer.toString(bytesPerSecond)));
        broker.publishWithoutSettling();
        broker.settle();
    }

    /** @param replicas the throttled replicas as {@code partition:broker}, or {@code *} for all */
    private void throttle(String replicas) {
        broker.setConfig("topic", "follower.replication.throttled.replicas", replicas);
    }

    /**
     * The leader sends one record, in a batch of about 70 bytes. At 10 bytes per second, this takes 7 seconds.
     *
     * @param leaderHighWatermark 1 if this record is the leader's last, more if the follower is still behind
     */
    private void copyOne(long leaderHighWatermark) {
        leader.answer(ScriptedLeader.records(0, 1, "a").highWatermark(leaderHighWatermark));
        broker.settle();
    }

    @Test
    void aReplicaPausesAfterExceedingTheLimit() {
        throttle("0:3,0:" + SimulatedBroker.NODE_ID);
        copyOne(5);

        broker.advance(5_000);
        assertThat(leader.fetches).isEmpty();
        broker.advance(5_000);
        assertThat(leader.asked().fetchOffset()).isEqualTo(1);
    }

    @Test
    void aClockThatIsSetBackDoesNotProlongThePause() {
        throttle("*");
        copyOne(5);
        broker.setClocksBack(600_000);
        broker.advance(10_000);
        assertThat(leader.fetches).isNotEmpty();
    }

    @Test
    void aHigherLimitAppliesSoon() {
        throttle("*");
        copyOne(5);
        assertThat(leader.fetches).isEmpty();

        permit(1_000_000);
        broker.advance(600);
        assertThat(leader.asked().fetchOffset()).isEqualTo(1);
    }

    @Test
    void replicasOutsideTheThrottleListAreNotThrottled() {
        throttle("0:3,1:" + SimulatedBroker.NODE_ID);
        copyOne(5);
        assertThat(leader.asked().fetchOffset()).isEqualTo(1);
    }

    /** Throttling a replica that is in sync would slow down the producers, which wait for it. */
    @Test
    void aReplicaThatHasCaughtUpIsNotThrottled() {
        throttle("*");
        copyOne(1);
        assertThat(leader.asked().fetchOffset()).isEqualTo(1);
    }
}
