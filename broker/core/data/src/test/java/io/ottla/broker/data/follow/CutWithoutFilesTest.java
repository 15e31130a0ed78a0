package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.shard.Shard;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.FetchResponse.PartitionData;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A follower has to drop its records while the process can open no file. A cut that fails halfway would take the log offline. */
class CutWithoutFilesTest {
    private static final int LEADER = 2;
    private static final FollowSettings SETTINGS =
            new FollowSettings(SimulatedBroker.NODE_ID, 500, 1, 10 << 20, 1 << 20, 1_000, 30_000, false);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Shard shard = broker.shards.all().getFirst();
    private final ScriptedLeader leader = new ScriptedLeader(LEADER, shard);

    @Test
    void theCutWaitsUntilThereAreFilesAgain() {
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
        answer(ScriptedLeader.records(0, 1, "a", "b", "c"));
        leader.earliest = 10;
        PartitionData deleted = new PartitionData().errorCode(ErrorCode.OFFSET_OUT_OF_RANGE.code());

        broker.disk.limitOpenFiles(0);
        answer(deleted);
        broker.disk.limitOpenFiles(Integer.MAX_VALUE);
        broker.advance(SETTINGS.backoffMs());

        assertThat(leader.fetches).as("the next fetch").hasSize(1);
        answer(deleted);
        assertThat(broker.partition("topic", 0).log().logEndOffset()).isEqualTo(10);
    }

    private void answer(PartitionData data) {
        leader.answer(data);
        broker.settle();
    }
}
