package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.storage.log.partition.PartitionLog;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.FetchResponse;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The fsyncs of a follower's truncation run on other threads, so that a slow disk does not hold up the shard's other
 * partitions. The log has three segments of two records, and the high watermark is 3.
 */
class TruncationBesideShardTest {
    private static final int LEADER = 2;
    private static final int HOUSEKEEPING_MS = 600_000;
    private static final FollowSettings SETTINGS =
            new FollowSettings(SimulatedBroker.NODE_ID, 500, 1, 10 << 20, 1 << 20, 1_000, 30_000, false);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Shard shard = broker.shards.all().getFirst();
    private final ScriptedLeader leader = new ScriptedLeader(LEADER, shard);
    private final List<Path> syncedOnShard = new ArrayList<>();
    private Partition partition;
    private PartitionLog log;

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
        broker.elect(broker.createTopic("topic", 1), 0, LEADER);
        partition = broker.partition("topic", 0);
        log = partition.log();
        // As in a cluster, the log keeps a list of its segments.
        log.health().watch(() -> {});
        for (int offset = 0; offset < 6; offset += 2) {
            log.roll(broker.nowMs());
            leader.answer(ScriptedLeader.records(offset, 1, "a", "b").highWatermark(3));
            broker.settle();
        }
        broker.disk.inject((operation, path) -> {
            if (operation == SimulatedDisk.Operation.FORCE && isOnShard()) {
                syncedOnShard.add(path);
            }
            return Optional.empty();
        });
    }

    private static boolean isOnShard() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(frame -> frame.getClassName().equals(Shard.class.getName())));
    }

    /** The follower truncates only after a second response. */
    private void divergeAt(long offset) {
        PartitionData diverging = new PartitionData()
                .divergingEpoch(new FetchResponse.EpochEndOffset().epoch(1).endOffset(offset));
        leader.answer(diverging);
        broker.settle();
        leader.answer(diverging);
        broker.turnShards();
    }

    /** Lets the shard's timers run between all steps of the other threads. */
    private void runSlowly() {
        for (int round = 0; round < 20; round++) {
            broker.advanceByOneStep(HOUSEKEEPING_MS);
        }
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "4, 0", "3, 0", "2, 2", "1, 3", "0, 3"})
    void theShardRunsNoFsyncOfATruncation(long offset, int keptFiles) {
        divergeAt(offset);
        runSlowly();

        assertThat(syncedOnShard).isEmpty();
        assertThat(leader.asked().fetchOffset()).isEqualTo(offset);
        assertThat(log.cuts().files()).hasSize(keptFiles);
    }

    @Test
    void theShardRunsNoFsyncOfAStartAtANewOffset() {
        leader.earliest = 10;
        leader.answer(new PartitionData().errorCode(ErrorCode.OFFSET_OUT_OF_RANGE.code()));
        runSlowly();

        assertThat(syncedOnShard).isEmpty();
        assertThat(leader.asked().fetchOffset()).isEqualTo(10);
    }

    @Test
    void theFollowerFetchesOnlyAfterTheFsyncs() {
        divergeAt(3);
        broker.advanceShardsOnly(HOUSEKEEPING_MS);

        assertThat(leader.fetches).isEmpty();
    }

    @Test
    void aShortageOfFilesBetweenTwoStepsOnlyDelaysTheTruncation() {
        divergeAt(3);
        broker.disk.limitOpenFiles(0);
        broker.advance(1_000);
        broker.disk.limitOpenFiles(Integer.MAX_VALUE);
        broker.advance(1_000);

        assertThat(broker.partition("topic", 0)).isSameAs(partition);
        assertThat(leader.asked().fetchOffset()).isEqualTo(3);
    }

    @Test
    void aStoppingBrokerGivesItsEndingThreadsNoMoreFsyncs() {
        divergeAt(3);
        shard.send(
                turn -> broker.service.partitions().wiringOf(shard).lifecycle().stopFlushing(turn));
        for (int round = 0; round < 20; round++) {
            broker.advanceByOneStep(1);
            assertThat(broker.flushesDue()).isZero();
        }

        assertThat(log.cuts().isUnderWay()).isFalse();
    }

    @Test
    void aFailedFsyncTakesThePartitionOffline() {
        divergeAt(5);
        broker.disk.inject((operation, path) -> operation == SimulatedDisk.Operation.FORCE
                ? Optional.of(new IOException("Input/output error"))
                : Optional.empty());
        broker.settle();

        assertThat(broker.partition("topic", 0)).isNull();
    }
}
