package io.ottla.broker.data.follow;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.data.follow.lane.ManualLoop;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.ShardOverloadedException;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests when a broker sends the next fetch to the leader of its partition. */
class FetchesOfFollowersTest {
    private static final int LEADER = 2;
    private static final FollowSettings SETTINGS =
            new FollowSettings(SimulatedBroker.NODE_ID, 500, 1, 10 << 20, 1 << 20, 1_000, 30_000, false);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final Shard shard = broker.shards.all().getFirst();
    /** The fetches that the leader has received. Running a fetch lets it time out. */
    private final List<Runnable> fetches = new ArrayList<>();

    private long brokerEpoch = 5;
    private Uuid topic;
    private int hurries;

    private void follow() {
        new CopiedPartitions(
                        new ManualLoop().lanes(1, Silent::new, () -> brokerEpoch),
                        SETTINGS,
                        new CopyThrottle(broker.service.views()::current))
                .start(broker.service.partitions(), broker.service::storeRecoveryPoint, Optional.empty());
        topic = broker.createTopic("topic", 1);
        broker.elect(topic, 0, LEADER);
    }

    @Test
    void theFirstFetchComesAfterTheRegistration() {
        brokerEpoch = -1;
        follow();
        broker.advance(1_000);
        assertThat(fetches).isEmpty();

        brokerEpoch = 5;
        broker.advance(1_000);
        assertThat(fetches).hasSize(1);
    }

    @Test
    void theNextFetchComesEvenIfTheAnswerFindsAFullShard() {
        follow();
        assertThat(fetches).hasSize(1);

        fillInbox();
        fetches.getFirst().run();
        broker.advance(1_000);

        assertThat(fetches).hasSize(2);
    }

    @Test
    void theOpenFetchIsHurriedWhenAPartitionLeavesIt() {
        follow();
        assertThat(hurries).isZero();

        broker.elect(topic, 0, SimulatedBroker.NODE_ID);

        assertThat(hurries).isOne();
    }

    private void fillInbox() {
        try {
            while (true) {
                shard.send(turn -> {});
            }
        } catch (ShardOverloadedException full) {
            assertThat(shard.queuedMessages()).isPositive();
        }
    }

    /** Connections to a leader that does not answer in time. */
    private final class Silent implements PeerCalls {
        @Override
        public <R> void call(PeerAddress node, PeerCall<R> call, Consumer<Outcome<R>> then) {
            if (call.api() == ApiKey.FETCH) {
                fetches.add(() -> then.accept(new Outcome.TimedOut<>()));
            } else {
                hurries++;
            }
        }

        @Override
        public void lookAgain(PeerAddress node) {
            // No address changes here.
        }

        @Override
        public void close() {
            // There is nothing to close.
        }
    }
}
