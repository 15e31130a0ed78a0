package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchResponse.PartitionData;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the requests of replicas that are out of sync. The leader keeps no sessions, so each request names them all. */
class CatchUpLaneTest {
    private static final int LEADER = 2;
    private static final long FAR = 1_000_000_000;
    private static final FollowSettings SETTINGS =
            new FollowSettings(SimulatedBroker.NODE_ID, 500, 1, 10 << 20, 1 << 20, 1_000, 30_000, false);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Shard shard = broker.shards.all().getFirst();
    private final ScriptedLeader fresh = new ScriptedLeader(LEADER, shard);
    private final ScriptedLeader history = new ScriptedLeader(LEADER, shard);
    private ShardFollower follower;

    @BeforeEach
    void follow() {
        fresh.catchUp = history;
        ShardWiring wiring = broker.service.partitions().wiringOf(shard);
        CopyThrottle throttle = new CopyThrottle(broker.service.views()::current);
        follower = new ShardFollower(
                wiring, fresh, SETTINGS, broker.service::storeRecoveryPoint, throttle, Optional.empty());
        shard.send(turn -> wiring.table().watch(follower, turn));
    }

    private Partition outOfSync(String topic, String... configs) {
        Uuid id = broker.createTopic(topic, 1, configs);
        broker.apply(new PartitionChangeRecord()
                .topicId(id)
                .partitionId(0)
                .replicas(List.of(SimulatedBroker.NODE_ID, LEADER))
                .isr(List.of(LEADER))
                .leader(LEADER));
        broker.publishWithoutSettling();
        broker.settle();
        return broker.partition(topic, 0);
    }

    private void send(ScriptedLeader lane, Partition to, long highWatermark) {
        lane.answer(
                to.topicId(),
                ScriptedLeader.records(to.log().logEndOffset(), 1, "a").highWatermark(highWatermark));
        broker.settle();
    }

    /** Ends the open request for history. Returns the size that the next asks of each topic. */
    private Map<String, Integer> nextRequest() {
        history.answer(Uuid.ZERO, new PartitionData());
        broker.settle();
        Map<String, Integer> sizes = new TreeMap<>();
        for (var topic : history.fetches.getFirst().topics()) {
            sizes.put(
                    broker.service.views().current().nameOf(topic.topicId()),
                    topic.partitions().getFirst().partitionMaxBytes());
        }
        return sizes;
    }

    private void farBehind(String... topics) {
        for (String topic : topics) {
            Partition partition = outOfSync(topic);
            assertThat(nextRequest()).containsEntry(topic, 64 << 10);
            send(history, partition, FAR);
        }
    }

    @Test
    void theEndOfHistoryIsConfirmedOnTheFreshLane() {
        Partition partition = outOfSync("a");
        send(history, partition, 2);
        assertThat(fresh.fetches).isEmpty();
        send(history, partition, 2);
        assertThat(history.fetches).isEmpty();
        assertThat(fresh.asked().fetchOffset()).isEqualTo(2);
    }

    @Test
    void aReplicaThatFailsToJoinLeavesTheFreshLane() {
        Partition partition = outOfSync("a");
        send(history, partition, 1);
        send(fresh, partition, FAR);
        assertThat(history.fetches).isEmpty();
        broker.advance(5_000);
        send(fresh, partition, FAR);
        assertThat(fresh.fetches).isEmpty();
        assertThat(history.asked().fetchOffset()).isEqualTo(3);
    }

    @Test
    void twoLanesNeverNameAPartitionInOneEpoch() {
        Partition partition = outOfSync("a");
        send(history, partition, 1);
        shard.send(turn -> follower.repeatPosition(partition, turn));
        broker.settle();
        assertThat(history.fetches).isEmpty();
        send(fresh, partition, 2);
        assertThat(history.asked().fetchOffset()).isOne();
    }

    @Test
    void anAnswerOfAnOldEpochIsIgnoredAfterAHandOver() {
        Partition partition = outOfSync("a");
        send(history, partition, 1);
        broker.elect(partition.topicId(), 0, LEADER);
        history.answer(new PartitionData().highWatermark(1));
        broker.settle();
        send(fresh, partition, 2);
        assertThat(fresh.asked().fetchOffset()).isOne();
        assertThat(fresh.asked().currentLeaderEpoch()).isEqualTo(2);
    }

    @Test
    void aHoldWaitsForTheFetchOfHistory() {
        Partition partition = outOfSync("a");
        AtomicBoolean isHeld = new AtomicBoolean();
        shard.send(turn -> follower.hold(partition, () -> isHeld.set(true)));
        broker.settle();
        assertThat(isHeld).isFalse();
        send(history, partition, FAR);
        assertThat(isHeld).isTrue();
    }

    @Test
    void anInternalTopicTakesAPlaceAtOnce() {
        farBehind("A", "B", "C", "D", "__consumer_offsets");
        send(history, broker.partition("D", 0), FAR);
        assertThat(nextRequest()).containsOnlyKeys("A", "B", "C", "__consumer_offsets");
    }

    @Test
    void aRefusedReplicaFreesItsPlace() {
        farBehind("a", "b", "c", "d", "e", "f");
        assertThat(nextRequest()).containsOnlyKeys("a", "b", "c", "d");
        history.answer(
                broker.partition("a", 0).topicId(),
                new PartitionData().errorCode(ErrorCode.KAFKA_STORAGE_ERROR.code()));
        broker.advance(100);
        assertThat(nextRequest()).containsEntry("e", 1 << 20).doesNotContainKey("f");
    }

    @Test
    void aSilentReplicaFreesItsPlaceAndParkedOnesReport() {
        farBehind("a", "b", "c", "d", "e", "f");
        for (int second = 0; second < 7; second++) {
            List.of("b", "c", "d").forEach(topic -> send(history, broker.partition(topic, 0), FAR));
            broker.advance(1_000);
        }
        assertThat(nextRequest()).containsEntry("f", 1);
        List.of("e", "f").forEach(topic -> send(history, broker.partition(topic, 0), FAR));
        assertThat(nextRequest()).containsEntry("e", 1 << 20).doesNotContainKey("f");
    }

    @Test
    void onlyTheGainOnABusyLeaderIsPaced() {
        farBehind("a");
        Partition partition = broker.partition("a", 0);
        partition.log().share().noteCongested();

        for (int i = 0; i < 10; i++) {
            send(history, partition, FAR + 10);
            assertThat(history.fetches).hasSize(1);
        }
        send(history, partition, FAR + 10);

        assertThat(history.fetches).isEmpty();
    }

    @Test
    void aReplicaThatWritesNeedIsNotPaced() {
        Partition partition = outOfSync("a", "min.insync.replicas", "2");
        partition.log().share().noteCongested();

        send(history, partition, FAR);

        assertThat(history.fetches).hasSize(1);
    }

    @Test
    void aSampleGrowsIfNoBatchFitsIntoIt() {
        outOfSync("a");
        broker.advance(7_000);

        history.answer(new PartitionData().highWatermark(FAR));
        broker.settle();

        assertThat(history.asked().partitionMaxBytes()).isEqualTo(1 << 20);
    }

    @ParameterizedTest
    @CsvSource({"1000, 10000000, 512", "10000, 10000000, 512", "100, 700, 11"})
    void aTurnAppendsLittleHistoryAndRollsOnce(int batches, String segmentBytes, int batchesInTurn) {
        PartitionLog log =
                outOfSync("a", "internal.segment.bytes", segmentBytes).log();
        String[] values = Collections.nCopies(batches, "a").toArray(String[]::new);
        history.answer(ScriptedLeader.records(0, 1, values).highWatermark(FAR));
        while (log.logEndOffset() < batches) {
            assertThat(history.fetches).isEmpty();
            long before = log.logEndOffset();
            broker.turnShards();
            assertThat(log.logEndOffset() - before).isBetween(1L, (long) batchesInTurn);
        }
        assertThat(history.asked().fetchOffset()).isEqualTo(batches);
    }
}
