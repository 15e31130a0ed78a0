package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** However much a broker has to remove, one round of its threads changes only a limited number of files. */
class LongWorkInStepsTest {
    private static final int LEADER = 2;
    private static final int ROUND_OPERATIONS_MAX = 2_100;
    private static final FollowSettings SETTINGS =
            new FollowSettings(SimulatedBroker.NODE_ID, 500, 1, 10 << 20, 1 << 20, 1_000, 30_000, false);

    private final SimulatedBroker broker = SimulatedBroker.start(1, Map.of("log.segment.delete.delay.ms", "0"));
    private final Shard shard = broker.shards.all().getFirst();
    private final ScriptedLeader leader = new ScriptedLeader(LEADER, shard);

    @ParameterizedTest
    @CsvSource({"1, 1000", "10, 100"})
    void segmentsExpire(int partitions, int segments) throws IOException {
        broker.createTopic("topic", partitions, "file.delete.delay.ms", "0");
        for (int i = 0; i < partitions; i++) {
            fill(i, segments);
        }
        broker.setConfig("topic", "retention.ms", "1");

        broker.advance(299_990);
        runRounds(100);
        for (int i = 0; i < partitions; i++) {
            assertThat(broker.partition("topic", i).log().logStartOffset()).isEqualTo(segments);
        }
        runRounds(5_000);
        assertThat(broker.disk.list(log().folder())).noneMatch(name -> name.endsWith(".deleted"));
    }

    @Test
    void aTopicIsDeleted() throws IOException {
        Uuid topic = broker.createTopic("topic", 1);
        fill(0, 1_000);
        Path logDir = log().folder().getParent();
        broker.apply(new RemoveTopicRecord().topicId(topic));
        broker.publishWithoutSettling();

        runRounds(100);
        assertThat(broker.disk.list(logDir)).noneMatch(name -> name.startsWith("topic"));
    }

    @Test
    void aFollowerTakesANewStart() {
        follow(1_000);
        leader.earliest = 999;
        leader.answer(ScriptedLeader.records(1_000, 1, "a").highWatermark(1_000).logStartOffset(999));

        runRounds(100);
        assertThat(log().segmentCount()).isEqualTo(1);
    }

    @Test
    void aFollowerBeginsAnew() {
        follow(1_000);
        leader.earliest = 5_000;
        for (int i = 0; i < 2; i++) {
            leader.answer(new PartitionData().errorCode(ErrorCode.OFFSET_OUT_OF_RANGE.code()));
            runRounds(SETTINGS.backoffMs());
        }

        assertThat(log().logStartOffset()).isEqualTo(5_000);
    }

    @Test
    void aFollowerInSyncLeavesTheReplayOfACutToAnotherThread() {
        follow(0);
        for (int offset = 0; offset < 700; offset++) {
            leader.answer(ScriptedLeader.records(offset, 1, "a".repeat(800)).highWatermark(1));
            broker.settle();
        }
        // As after a start, no append can be undone.
        log().producers().restore(log().producers().snapshot(), 700);
        PartitionData diverging = new PartitionData()
                .divergingEpoch(new FetchResponse.EpochEndOffset().epoch(1).endOffset(699));
        leader.answer(diverging);
        broker.settle();
        leader.answer(diverging);

        broker.turnShards();
        assertThat(log().logEndOffset()).isEqualTo(700);
        broker.settle();
        assertThat(leader.asked().fetchOffset()).isEqualTo(699);
        assertThat(log().cuts().files()).isEmpty();
    }

    private PartitionLog log() {
        return broker.partition("topic", 0).log();
    }

    private void follow(int segments) {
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
        fill(0, segments);
        broker.elect(topic, 0, LEADER);
    }

    private void fill(int partition, int segments) {
        PartitionLog log = broker.partition("topic", partition).log();
        for (int i = 0; i < segments; i++) {
            log.roll(broker.nowMs());
            log.stage(
                    new BatchBuilder().append(broker.nowMs(), null, new byte[1]).build(),
                    AppendOrigin.CLIENT,
                    0,
                    broker.nowMs());
            log.write();
        }
        log.flushes().flushAll();
        log.updateHighWatermark(segments);
    }

    private void runRounds(int ms) {
        for (int i = 0; i < ms; i++) {
            long before = broker.disk.operations();
            broker.advance(1);
            assertThat(broker.disk.operations() - before).isLessThan(ROUND_OPERATIONS_MAX);
        }
    }
}
