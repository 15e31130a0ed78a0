package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.fetchsession.FetchPartition;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.ShardWiring;
import io.ottla.broker.data.zone.Zones;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.shard.Shard;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.RackRanges;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A follower has to know of a commit before its first consumer arrives. A consumer that stops at the high watermark
 * would otherwise miss acknowledged records.
 */
class CommitsForZonesTest {
    private static final int LEADER = 2;
    private static final FollowSettings WITHOUT_SELECTOR =
            new FollowSettings(SimulatedBroker.NODE_ID, 500, 1, 10 << 20, 1 << 20, 1_000, 30_000, false);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Shard shard = broker.shards.all().getFirst();
    private final ScriptedLeader leader = new ScriptedLeader(LEADER, shard);
    private final Zones zones = new Zones(Optional.of("a"), false, new MetricsRegistry());

    @BeforeEach
    void follow() {
        broker.service.partitions().serveBy(zones);
        ShardWiring wiring = broker.service.partitions().wiringOf(shard);
        shard.send(turn -> wiring.table()
                .watch(
                        new ShardFollower(
                                wiring,
                                leader,
                                WITHOUT_SELECTOR,
                                broker.service::storeRecoveryPoint,
                                new CopyThrottle(broker.service.views()::current),
                                Optional.empty()),
                        turn));
        broker.elect(broker.createTopic("topic", 1), 0, LEADER);
    }

    private long namedHighWatermark() {
        leader.answer(ScriptedLeader.records(0, 1, "a", "b").highWatermark(1));
        broker.settle();
        return leader.asked().highWatermark();
    }

    @Test
    void withRangesAFollowerAsksForEachCommitAlthoughItHasNoConsumerYet() {
        zones.configure(BrokerConfigs.of(Map.of(RackRanges.KEY, "10.0.0.0/8:a")));

        assertThat(namedHighWatermark()).isEqualTo(1);
    }

    @Test
    void aRackAloneCostsNoFurtherFetches() {
        assertThat(namedHighWatermark()).isEqualTo(FetchPartition.NOT_TOLD);
    }
}
