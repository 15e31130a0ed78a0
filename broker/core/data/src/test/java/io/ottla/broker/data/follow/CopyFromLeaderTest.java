package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskFile;
import io.ottla.storage.disk.DiskFullException;
import io.ottla.storage.disk.sim.SimulatedDisk.Operation;
import io.ottla.testkit.Guarantee;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.BufferRecords;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchRequest.FetchTopic;
import io.ottla.wire.message.FetchResponse.EpochEndOffset;
import io.ottla.wire.message.FetchResponse.PartitionData;
import io.ottla.wire.record.metadata.BrokerRegistrationChangeRecord;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests a follower's log after each kind of answer from its leader. {@code ScriptedLeader.records(7, 2, "a")} is an
 * answer with the value "a" at offset 7, written in leader epoch 2.
 */
class CopyFromLeaderTest {
    private static final int LEADER = 2;
    private static final int RETRY_MS = 1_000;
    private static final FollowSettings SETTINGS =
            new FollowSettings(SimulatedBroker.NODE_ID, 500, 1, 10 << 20, 1 << 20, RETRY_MS, 30_000, false);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Shard shard = broker.shards.all().getFirst();
    private final ScriptedLeader leader = new ScriptedLeader(LEADER, shard);
    private Uuid topic;
    private Partition partition;

    /** The number of times that the follower has stored its recovery point. */
    private int stored;

    /** Runs the storing of a recovery point, or holds it back. */
    private Consumer<Runnable> store = Runnable::run;

    @BeforeEach
    void follow() {
        ShardWiring wiring = broker.service.partitions().wiringOf(shard);
        RecoveryPoints points = (cut, then) -> {
            stored++;
            store.accept(() -> broker.service.storeRecoveryPoint(cut, then));
        };
        shard.send(turn -> wiring.table()
                .watch(
                        new ShardFollower(
                                wiring,
                                leader,
                                SETTINGS,
                                points,
                                new CopyThrottle(broker.service.views()::current),
                                Optional.empty()),
                        turn));
        topic = broker.createTopic("topic", 1);
        broker.elect(topic, 0, LEADER);
        partition = broker.partition("topic", 0);
    }

    private void answer(PartitionData data) {
        leader.answer(data);
        broker.settle();
    }

    /** The follower truncates, or takes an unexpected batch, only after a second response. */
    private void answerTwice(PartitionData data) {
        answer(data);
        answer(data);
    }

    @Test
    void theFollowerAsksFromTheEndOfItsLog() {
        assertThat(leader.asked().fetchOffset()).isZero();
        assertThat(leader.asked().currentLeaderEpoch()).isEqualTo(1);

        answer(ScriptedLeader.records(0, 1, "a", "b").highWatermark(1));

        assertThat(leader.asked().fetchOffset()).isEqualTo(2);
        assertThat(leader.asked().lastFetchedEpoch()).isEqualTo(1);
        assertThat(partition.highWatermark()).isEqualTo(1);
    }

    @Test
    void messagesFromBeforeBatchesAreCopied() {
        SimpleRecord record = new SimpleRecord(1_000, new byte[1]);
        for (byte magic = 0; magic <= 1; magic++) {
            MemoryRecords old = MemoryRecords.withRecords(
                    magic, 2L * magic, Compression.gzip().build(), TimestampType.CREATE_TIME, record, record);

            answer(new PartitionData().records(new BufferRecords(old.buffer())));

            assertThat(partition.log().logEndOffset()).isEqualTo(2L * magic + 2);
        }
    }

    /**
     * The follower has only one open fetch. While the leader waits for records, the follower cannot ask for new
     * partitions. So it tells the leader to answer the open fetch at once.
     */
    @Test
    void newPartitionsEndTheWaitForRecordsOfOthers() {
        assertThat(leader.hurried).isZero();

        Uuid more = broker.createTopic("more", 2);
        broker.elect(more, 0, LEADER);
        broker.elect(more, 1, LEADER);
        assertThat(leader.hurried).isEqualTo(1);

        answer(new PartitionData());
        assertThat(leader.fetches.getFirst().topics().getLast().partitions()).hasSize(2);
        assertThat(leader.hurried).isEqualTo(1);
    }

    @Test
    @Guarantee("durability")
    void withFlushMessagesTheNextFetchWaitsForTheFlush() {
        broker.setConfig("topic", "flush.messages", "1");
        leader.answer(ScriptedLeader.records(0, 1, "a"));

        broker.turnShards();
        broker.turnShards();
        assertThat(partition.log().logEndOffset()).isEqualTo(1);
        assertThat(leader.fetches).isEmpty();

        broker.advance(10);
        assertThat(leader.asked().fetchOffset()).isEqualTo(1);
    }

    @Test
    void aFlushWithoutRoomOnTheDiskDelaysNoOtherPartition() {
        broker.setConfig("topic", "flush.messages", "1");
        Uuid other = broker.createTopic("other", 1);
        broker.elect(other, 0, LEADER);
        broker.disk.inject((operation, path) ->
                operation == Operation.WRITE && path.getFileName().toString().startsWith("leader-epoch-checkpoint")
                        ? Optional.of(new DiskFullException(path, null))
                        : Optional.empty());
        answer(ScriptedLeader.records(0, 1, "a"));
        broker.advance(100);
        assertThat(leader.fetches.getFirst().topics())
                .extracting(FetchTopic::topicId)
                .containsExactly(other);

        broker.disk.heal();
        broker.advance(3_000);
        answer(new PartitionData());
        assertThat(leader.fetches.getFirst().topics())
                .filteredOn(asked -> asked.topicId().equals(topic))
                .singleElement()
                .satisfies(asked ->
                        assertThat(asked.partitions().getFirst().fetchOffset()).isEqualTo(1));
    }

    @Test
    void recordsOfALaterEpochWaitUntilTheFollowerKnowsThatEpoch() {
        PartitionData data = ScriptedLeader.records(0, 1, "a");
        PartitionData later = ScriptedLeader.records(1, 2, "b");
        answer(data.records(joined(data, later)));
        assertThat(leader.fetches).as("fetches without a pause").isEmpty();
        broker.advance(RETRY_MS);
        assertThat(leader.asked().fetchOffset()).isEqualTo(1);

        broker.elect(topic, 0, 3);
        broker.elect(topic, 0, LEADER);
        leader.disconnect();
        broker.advance(RETRY_MS);
        answerTwice(ScriptedLeader.records(1, 2, "b"));
        assertThat(leader.asked().fetchOffset()).isEqualTo(2);
    }

    private static BufferRecords joined(PartitionData first, PartitionData second) {
        ByteBuffer one = ((BufferRecords) first.records()).buffer();
        ByteBuffer two = ((BufferRecords) second.records()).buffer();
        ByteBuffer both = ByteBuffer.allocate(one.remaining() + two.remaining());
        return new BufferRecords(both.put(one.duplicate()).put(two.duplicate()).flip());
    }

    @Test
    void recordsThatTheLeaderDoesNotHaveAreCutOff() {
        answer(ScriptedLeader.records(0, 1, "a", "b", "c"));

        divergeAtOffsetOne();

        assertThat(stored).as("writes of the recovery point").isZero();
    }

    @Test
    void aCutWithinABatchLeavesNoGap() {
        answer(ScriptedLeader.records(0, 1, "a"));
        answer(ScriptedLeader.batch(1, 1, "b", "c"));
        followInALaterEpoch();

        answerTwice(
                new PartitionData().divergingEpoch(new EpochEndOffset().epoch(1).endOffset(2)));

        assertThat(leader.asked().fetchOffset()).isEqualTo(1);
    }

    @Test
    void aRecoveryPointThatWasLoweredIsStored() {
        answer(ScriptedLeader.records(0, 1, "a", "b", "c"));
        partition.log().flushes().flushAll();

        divergeAtOffsetOne();

        assertThat(stored).isEqualTo(1);
    }

    @Test
    void aNewLeaderEpochAlsoWaitsUntilTheRecoveryPointIsStored() {
        answer(ScriptedLeader.records(0, 1, "a", "b", "c"));
        partition.log().flushes().flushAll();
        List<Runnable> held = new ArrayList<>();
        store = held::add;
        answerTwice(
                new PartitionData().divergingEpoch(new EpochEndOffset().epoch(1).endOffset(1)));

        broker.elect(topic, 0, 3);
        broker.elect(topic, 0, LEADER);
        broker.advance(RETRY_MS);
        assertThat(leader.fetches).isEmpty();

        held.forEach(Runnable::run);
        broker.advance(RETRY_MS);
        assertThat(leader.asked().fetchOffset()).isEqualTo(1);
    }

    private void followInALaterEpoch() {
        broker.elect(topic, 0, 3);
        broker.elect(topic, 0, LEADER);
        leader.disconnect();
        broker.advance(RETRY_MS);
    }

    private void divergeAtOffsetOne() {
        followInALaterEpoch();

        answerTwice(
                new PartitionData().divergingEpoch(new EpochEndOffset().epoch(1).endOffset(1)));

        assertThat(partition.log().logEndOffset()).isEqualTo(1);
        assertThat(leader.asked().fetchOffset()).isEqualTo(1);
    }

    @Test
    void aStoppingBrokerCopiesOnlyWhileItIsInSync() {
        setInSync(LEADER, SimulatedBroker.NODE_ID);
        beginShutdown();
        answer(ScriptedLeader.records(0, 1, "a"));
        assertThat(leader.asked().fetchOffset()).isEqualTo(1);

        setInSync(LEADER);
        answer(new PartitionData());

        assertThat(leader.fetches).isEmpty();
    }

    @Test
    void aReplicaThatIsCatchingUpIsCopiedOnlyUntilItsBrokerStops() {
        setInSync(LEADER);
        answer(ScriptedLeader.records(0, 1, "a"));
        assertThat(leader.asked().fetchOffset()).isEqualTo(1);

        beginShutdown();
        answer(new PartitionData());

        assertThat(leader.fetches).isEmpty();
    }

    private void beginShutdown() {
        broker.apply(new BrokerRegistrationChangeRecord()
                .brokerId(SimulatedBroker.NODE_ID)
                .brokerEpoch(5)
                .inControlledShutdown((byte) 1));
        broker.publishWithoutSettling();
        broker.settle();
    }

    private void setInSync(Integer... replicas) {
        broker.apply(new PartitionChangeRecord()
                .topicId(topic)
                .partitionId(0)
                .replicas(List.of(LEADER, SimulatedBroker.NODE_ID))
                .directories(List.of(DirectoryIds.UNASSIGNED, broker.logDirs.getFirst()))
                .isr(List.of(replicas)));
        broker.publishWithoutSettling();
        broker.settle();
    }

    @Test
    void theFollowerBeginsAnewWhereTheLeadersLogBegins() {
        leader.earliest = 40;
        leader.latest = 50;

        answer(new PartitionData().errorCode(ErrorCode.OFFSET_OUT_OF_RANGE.code()));

        assertThat(partition.log().logStartOffset()).isEqualTo(40);
        assertThat(leader.asked().fetchOffset()).isEqualTo(40);
    }

    @Test
    void aFollowerOnAFullDiskBeginsAnewOnlyOnceItHasRoom() {
        leader.earliest = 40;
        leader.latest = 50;
        broker.disk.fillUp();
        answer(new PartitionData().errorCode(ErrorCode.OFFSET_OUT_OF_RANGE.code()));
        assertThat(partition.log().hasFailed()).isFalse();

        broker.disk.limitSpace(Long.MAX_VALUE);
        broker.advance(2_000);
        answer(new PartitionData().errorCode(ErrorCode.OFFSET_OUT_OF_RANGE.code()));

        assertThat(leader.asked().fetchOffset()).isEqualTo(40);
    }

    @Test
    void aFollowerOnAFullDiskFreesWhatItsLeaderHasDeleted() {
        for (int offset = 0; offset < 10; offset++) {
            answer(ScriptedLeader.records(offset, 1, "a".repeat(800)).highWatermark(offset + 1));
        }
        partition.log().roll(broker.nowMs());
        leader.earliest = 40;
        broker.disk.fillUp();
        answer(new PartitionData().errorCode(ErrorCode.OFFSET_OUT_OF_RANGE.code()));

        // Retention runs, and then the deletion of its files.
        broker.advance(310_000);
        broker.advance(70_000);
        answer(new PartitionData().errorCode(ErrorCode.OFFSET_OUT_OF_RANGE.code()));

        assertThat(partition.log().logEndOffset()).isEqualTo(40);
    }

    @Test
    void aFollowerThatBeginsAfterTheLeadersEndCopiesAllAndStoresItsStart() {
        leader.earliest = 3;
        answer(ScriptedLeader.records(0, 1, "a", "b", "c", "d").highWatermark(4).logStartOffset(3));
        broker.advance(61_000);
        leader.earliest = 1;
        leader.latest = 2;

        answer(new PartitionData().errorCode(ErrorCode.OFFSET_OUT_OF_RANGE.code()));

        long askedOffset = leader.asked().fetchOffset();
        SimulatedBroker again = broker.startAgain(broker.disk.afterKill());
        assertThat(List.of(askedOffset, again.partition("topic", 0).log().logStartOffset()))
                .containsExactly(1L, 1L);
    }

    @Test
    void aRefusalMakesTheFollowerLookForTheLeaderAgain() {
        answer(new PartitionData().errorCode(ErrorCode.NOT_LEADER_OR_FOLLOWER.code()));

        assertThat(leader.doubted).isEqualTo(1);
    }

    @Test
    void theLeadersLogMayBeginWithinABatch() {
        leader.earliest = 41;
        leader.latest = 43;
        answer(new PartitionData().errorCode(ErrorCode.OFFSET_OUT_OF_RANGE.code()));

        answerTwice(ScriptedLeader.batch(40, 1, "deleted", "b", "c")
                .highWatermark(43)
                .logStartOffset(41));

        assertThat(partition.log().logStartOffset()).isEqualTo(41);
        assertThat(leader.asked().fetchOffset()).isEqualTo(43);
    }

    @Test
    void theFollowersLogStartsWhereTheLeadersDoes() {
        leader.earliest = 2;
        answer(ScriptedLeader.records(0, 1, "a", "b", "c").highWatermark(3).logStartOffset(2));

        assertThat(partition.log().logStartOffset()).isEqualTo(2);
    }

    @Test
    void anAnswerCountsThoughTheFollowerHasMovedItsOwnStart() {
        answer(ScriptedLeader.records(0, 1, "a", "b").highWatermark(1));
        partition.log().advanceLogStartOffset(1);

        answer(new PartitionData().highWatermark(2));

        assertThat(partition.highWatermark()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "1, 1"})
    void ofRecordsThatEndAtANewLeadersStartOnlyConfirmedOnesLeaveProducers(long highWatermark, int producers) {
        answer(ScriptedLeader.marker(0, 1).highWatermark(highWatermark));
        followInALaterEpoch();

        leader.earliest = 1;
        answer(new PartitionData().highWatermark(1).logStartOffset(1));

        assertThat(partition.log().producers().snapshot().entries()).hasSize(producers);
        assertThat(leader.asked().fetchOffset()).isEqualTo(1);
    }

    @Test
    void damagedRecordsAreAskedForAgain() {
        PartitionData damaged = ScriptedLeader.records(0, 1, "a", "b");
        ByteBuffer bytes = ((BufferRecords) damaged.records()).buffer();
        bytes.put(bytes.limit() - 1, (byte) 9);

        answer(damaged);
        assertThat(partition.log().logEndOffset()).isEqualTo(1);

        broker.advance(RETRY_MS);
        assertThat(leader.fetches).isNotEmpty();
        answer(ScriptedLeader.records(1, 1, "b"));
        assertThat(partition.log().logEndOffset()).isEqualTo(2);
    }

    @Test
    void anAnswerToAFetchFromAnEarlierLeaderEpochIsIgnored() {
        broker.elect(topic, 0, 3);
        broker.elect(topic, 0, LEADER);

        answer(ScriptedLeader.records(0, 1, "old"));

        assertThat(partition.log().logEndOffset()).isZero();
    }

    @Test
    void theFollowerTriesAgainAfterALostConnection() {
        leader.disconnect();
        broker.settle();
        assertThat(leader.fetches).isEmpty();

        broker.advance(RETRY_MS);
        assertThat(leader.asked().fetchOffset()).isZero();
    }

    @Test
    void copyingGoesOnWhenAFullDiskHasRoomAgain() {
        broker.leaveRoomFor(0);
        broker.advance(RETRY_MS);
        answer(ScriptedLeader.records(0, 1, "a"));
        assertThat(partition.log().logEndOffset()).isZero();

        broker.leaveRoomFor(1L << 30);
        broker.advance(3 * RETRY_MS);
        answer(ScriptedLeader.records(0, 1, "a"));
        assertThat(partition.log().logEndOffset()).isEqualTo(1);
    }

    /** A leader accepts both while it refuses clients' records. Without them, groups and transactions would hang. */
    @Test
    void recordsOfCoordinatorsAndTransactionMarkersAreCopiedIntoTheReserve() throws IOException {
        try (DiskFile file = broker.disk.open(Path.of("/data/other"), Disk.Mode.CREATE)) {
            file.write(0, ByteBuffer.allocate(32 << 20));
        }
        broker.leaveRoomFor(600_000);
        broker.advance(RETRY_MS);
        answer(ScriptedLeader.marker(0, 1));
        assertThat(partition.log().logEndOffset()).isEqualTo(1);
        answer(ScriptedLeader.records(1, 1, "of a client"));
        assertThat(partition.log().logEndOffset()).isEqualTo(1);

        broker.elect(topic, 0, 3);
        broker.elect(broker.createTopic("__consumer_offsets", 1), 0, LEADER);
        answer(ScriptedLeader.records(0, 1, "of a group"));
        assertThat(broker.partition("__consumer_offsets", 0).log().logEndOffset())
                .isEqualTo(1);
    }

    @Test
    void recordsForWhichNoSegmentCanBeCreatedAreAskedForAgainAfterAPause() {
        broker.setConfig("topic", "segment.ms", "1");
        answer(ScriptedLeader.records(0, 1, "a"));
        broker.advance(100);
        broker.leaveRoomFor(0);

        answer(ScriptedLeader.records(1, 1, "b"));

        assertThat(partition.log().logEndOffset()).isEqualTo(1);
        assertThat(leader.fetches).isEmpty();
        broker.advance(RETRY_MS);
        assertThat(leader.asked().fetchOffset()).isEqualTo(1);
    }
}
