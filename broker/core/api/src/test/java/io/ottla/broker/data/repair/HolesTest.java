package io.ottla.broker.data.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.ReplicatedTopic;
import io.ottla.broker.data.logs.SimulatedBroker;
import io.ottla.broker.data.partition.Partition;
import io.ottla.storage.log.OffsetRange;
import io.ottla.testkit.Guarantee;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which readers may skip the damage of a leader. */
@Guarantee("given-up-range")
class HolesTest {
    private static final OffsetRange DAMAGE = new OffsetRange(0, 3);

    private final SimulatedBroker broker = SimulatedBroker.start(1);
    private final ReplicatedTopic topic = new ReplicatedTopic(broker, 1, 1);
    private Holes holes;

    @BeforeEach
    void damage() {
        topic.requests.appendAll(ReplicatedTopic.NAME, 0, "a", "b", "c", "d");
        Partition partition = topic.partition();
        broker.service.partitions().ownerOf(partition.name()).send(turn -> {
            partition.log().health().noteDamage(DAMAGE.fromOffset(), DAMAGE.toOffset());
            // Nothing here asks another replica, or waits long enough for a warning.
            holes = new Holes(partition, broker.service.views(), null, null, turn);
            holes.step(Peers.of(broker.service.views(), partition).orElseThrow());
        });
        broker.settle();
    }

    @Test
    void aReaderSkipsOnlyIfTheRestOfTheDamageIsGivenUp() {
        giveUp(new OffsetRange(2, 3));
        giveUp(new OffsetRange(0, 1));
        assertThat(holes.maySkip(DAMAGE, 0, true)).isFalse();
        assertThat(holes.maySkip(DAMAGE, 1, true)).isFalse();
        assertThat(holes.maySkip(DAMAGE, 2, true)).isTrue();

        giveUp(new OffsetRange(1, 2));
        assertThat(holes.maySkip(DAMAGE, 0, true)).isTrue();
    }

    @Test
    void aHoleCountsOnlyIfAllRunningReplicasWereAsked() {
        holes.giveUp(DAMAGE, List.of());
        assertThat(holes.maySkip(DAMAGE, 0, true)).isFalse();
        assertThat(holes.isGivenUp(DAMAGE)).isFalse();
        assertThat(holes.givenUpAt(0)).isEmpty();

        giveUp(DAMAGE);
        assertThat(holes.givenUpAt(0)).contains(DAMAGE);
    }

    @Test
    void theHolesOfAnEarlierEpochDoNotCountBeforeTheNextStep() {
        giveUp(DAMAGE);
        assertThat(holes.maySkip(DAMAGE, 0, true)).isTrue();

        topic.elect(2);
        topic.leadAgain();

        assertThat(holes.maySkip(DAMAGE, 0, true)).isFalse();
    }

    private void giveUp(OffsetRange hole) {
        holes.giveUp(hole, Peers.sourcesOf(broker.service.views(), topic.partition()));
    }
}
