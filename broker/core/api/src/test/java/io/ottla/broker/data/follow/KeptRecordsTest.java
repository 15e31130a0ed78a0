package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.GapSource;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.message.FetchResponse.EpochEndOffset;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which records a follower keeps. It has the offsets 0 to 2, and knows that 0 is committed. */
class KeptRecordsTest {
    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Shard shard = broker.shards.all().getFirst();
    private final ScriptedLeader leader = new ScriptedLeader(2, shard);
    private final ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1, 2);
    private final PartitionLog log = topic.partition().log();
    private ShardFollower follower;

    @BeforeEach
    void follow() {
        ShardWiring wiring = broker.service.partitions().wiringOf(shard);
        FollowSettings settings =
                new FollowSettings(SimulatedBroker.NODE_ID, 500, 1, 1 << 20, 1 << 20, 1_000, 30_000, false);
        follower = new ShardFollower(
                wiring,
                leader,
                settings,
                broker.service::storeRecoveryPoint,
                new CopyThrottle(broker.service.views()::current),
                Optional.empty());
        shard.send(turn -> wiring.table().watch(follower, turn));
        topic.elect(2);
        for (int offset = 0; offset < 3; offset++) {
            leader.answer(ScriptedLeader.records(offset, 1, "v").highWatermark(1));
            broker.settle();
        }
    }

    /** The follower has yet to handle the second response, which makes it truncate. */
    private void divergeAt(long offset) {
        PartitionData diverging =
                new PartitionData().divergingEpoch(new EpochEndOffset().epoch(1).endOffset(offset));
        leader.answer(diverging);
        broker.settle();
        leader.answer(diverging);
    }

    @ParameterizedTest
    @CsvSource({"true, 1, 0, 0", "true, 0, 1, 2", "false, 1, 0, 2"})
    void onlyAnInSyncFollowerDropsRecordsAboveItsHighWatermark(
            boolean inSync, long offset, long committed, long unconfirmed) {
        if (!inSync) {
            topic.decide(2);
        }
        divergeAt(offset);
        broker.advance(6_000);
        assertThat(leader.asked().fetchOffset()).isEqualTo(offset);
        assertThat(follower.kept().byPartition())
                .hasSize(unconfirmed > 0 ? 1 : 0)
                .allMatch(kept -> kept.committed() == committed && kept.unconfirmed() == unconfirmed);
    }

    @Test
    void aHighWatermarkThatACutHasLoweredStaysLowAfterAKill() {
        broker.advance(6_000);
        divergeAt(0);
        broker.settle();
        leader.answer(ScriptedLeader.records(0, 1, "a", "b").highWatermark(0));
        broker.settle();

        PartitionLog reopened = broker.startAgain(broker.disk.afterKill())
                .partition(log.partition().topic(), 0)
                .log();

        assertThat(List.of(reopened.logEndOffset(), reopened.highWatermark())).containsExactly(2L, 0L);
    }

    /** No change of the ISR follows, at which the repairs would look at the log. */
    @Test
    void aCutIntoCompactedRecordsReportsItsRebuild() {
        List<Partition> reported = new ArrayList<>();
        follower.reportTo(new StuckFollowers() {
            @Override
            public void stale(Partition partition, ShardTurn turn) {}

            @Override
            public void damagedTail(Partition partition, long offset, ShardTurn turn) {}

            @Override
            public void beganRebuild(Partition partition, ShardTurn turn) {
                reported.add(partition);
            }
        });
        log.cuts().gaps().note(new GapSource(3, 1));
        divergeAt(1);
        broker.advance(6_000);

        assertThat(log.rebuilds().fetches()).isTrue();
        assertThat(reported).containsExactly(topic.partition());
    }

    @Test
    void withoutRoomNothingIsCut() {
        topic.decide(2);
        broker.disk.fillUp();
        divergeAt(1);
        broker.settle();
        broker.advance(100);
        assertThat(leader.asked().fetchOffset()).isEqualTo(3);
    }

    @Test
    void aDiskThatFillsUpAfterTheCopyLeavesTheLogUsable() {
        topic.decide(2);
        divergeAt(1);
        broker.turnShards();
        // This task comes before the result of the copy.
        shard.send(turn -> broker.disk.fillUp());
        broker.settle();
        broker.advance(100);
        assertThat(log.hasFailed()).isFalse();
        assertThat(leader.asked().fetchOffset()).isEqualTo(3);
    }

    @Test
    void aFollowerThatIsElectedMeanwhileCutsNothing() {
        divergeAt(0);
        broker.turnShards();
        broker.electWithoutSettling(topic.partition().topicId(), 0, SimulatedBroker.NODE_ID);
        broker.runKeeper();
        broker.settle();
        assertThat(log.logEndOffset()).isEqualTo(3);
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "68, 1", "4, 0", "4, 9", "4, -9"})
    void aBatchWithAWrongOffsetOrEpochIsNotCopied(long offset, int epoch) {
        ByteBuffer all = ByteBuffer.allocate(1_000);
        for (PartitionData one : List.of(
                ScriptedLeader.records(3, 1, "v"),
                ScriptedLeader.records(offset, epoch, "v"),
                ScriptedLeader.records(5, 1, "v"))) {
            all.put(((BufferRecords) one.records()).buffer());
        }
        leader.answer(new PartitionData().records(new BufferRecords(all.flip())));
        broker.settle();
        assertThat(log.logEndOffset()).isLessThanOrEqualTo(4);
        assertThat(leader.fetches).as("fetches without a pause").isEmpty();
    }
}
