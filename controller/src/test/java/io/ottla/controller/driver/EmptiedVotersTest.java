package io.ottla.controller.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.raft.Abstention;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests voters that return with empty folders, on which the founding format was repeated. */
@Tag("full")
final class EmptiedVotersTest {
    private static final long PAST_PATIENCE_MS = Abstention.FOUNDING_PATIENCE_MS + 10_000;

    private ControllerSimulation cluster;
    private Set<String> topics;

    private void found(int voters, int observers, int kraftVersion) throws IOException {
        cluster = new ControllerSimulation(1, voters, observers, kraftVersion);
        cluster.heal();
        topics = topicsOf(1);
    }

    private Set<String> topicsOf(int id) {
        return cluster.node(id).loop().image().topics().byName().keySet();
    }

    private void start(int id, long thenMs) throws IOException {
        cluster.node(id).start(cluster.nowMs());
        cluster.runFor(thenMs);
    }

    private void assertHealsWithAllTopics() throws IOException {
        cluster.heal();
        assertThat(topicsOf(2)).containsAll(topics);
    }

    @ParameterizedTest
    @CsvSource({"0, 1, 2, 3", "1, 2, 1, 3", "0, 2, 3, 1", "1, 2, 3, 1"})
    void oneSurvivorRebuildsTheQuorumInAnyOrder(int kraftVersion, int first, int second, int third) throws IOException {
        found(3, 0, kraftVersion);
        cluster.node(1).kill(true);
        cluster.formatAgain(List.of(2, 3));

        start(first, 10_000);
        start(second, 10_000);
        start(third, 8_000);

        assertThat(cluster.leader().id()).isEqualTo(1);
        assertHealsWithAllTopics();
    }

    @Test
    void numbersSkipAheadOnceAfterARebuild() throws IOException {
        found(3, 0, 1);
        cluster.node(1).kill(false);
        cluster.formatAgain(List.of(2, 3));
        cluster.heal();
        long skippedTo = cluster.leader().loop().image().nextProducerId();
        cluster.formatAgain(List.of(cluster.leader().id()));
        cluster.heal();

        ClusterImage image = cluster.leader().loop().image();
        assertThat(image.nextProducerId()).isEqualTo(skippedTo).isGreaterThan(1_000_000_000);
        assertThat(image.topics().topic(topics.iterator().next()).partition(0).leaderEpoch())
                .isEqualTo(10_000);
    }

    /** Leaves the topic "late" on node 2 alone, which is down. Node 1 runs without it, and node 3 is empty and down. */
    private void leaveLateTopicOnNode2() throws IOException {
        found(3, 0, 0);
        cluster.node(1).kill(false);
        cluster.runFor(8_000);
        cluster.call(Harness.topic("late", 1));
        cluster.runFor(1_000);
        cluster.node(2).kill(false);
        cluster.formatAgain(List.of(3));
        start(1, 0);
    }

    @Test
    void anEmptyVoterWaitsForTheOnlyCopyOfARecord() throws IOException {
        leaveLateTopicOnNode2();

        start(3, PAST_PATIENCE_MS);

        assertThat(cluster.node(1).isActive()).isFalse();
        cluster.heal();
        assertThat(topicsOf(1)).contains("late");
    }

    /**
     * The format names the voters 1, 2 and 3. Node 4 has replaced node 3, which runs on without a vote. After a restart,
     * node 3 doubts its removal, and asks for votes.
     */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRemovedVoterDoesNotStandInForItsSuccessor(boolean restarts) throws IOException {
        found(3, 1, 1);
        cluster.changeVoter(4);
        cluster.heal();
        cluster.changeVoter(3);
        cluster.heal();
        cluster.isolate(3);
        cluster.runFor(1_000);
        cluster.node(2).kill(false);
        cluster.runFor(8_000);
        cluster.call(Harness.topic("late", 1));
        cluster.node(4).kill(false);
        cluster.formatAgain(List.of(1));

        cluster.reconnect();
        if (restarts) {
            cluster.node(3).kill(false);
            start(3, 0);
        }
        start(1, 0);
        start(2, 20_000);

        assertThat(cluster.node(2).isActive()).isFalse();
        cluster.heal();
        assertThat(topicsOf(2)).contains("late");
    }

    /** The founders' format gives node 4 no vote. So it never tells its log, and node 2 waits for that. */
    @Test
    void anAddedVoterNeedsAFormatThatNamesIt() throws IOException {
        found(3, 1, 1);
        cluster.changeVoter(4);
        cluster.heal();
        cluster.node(1).kill(false);
        cluster.node(3).kill(false);
        cluster.formatAgain(List.of(2, 4));

        start(1, 0);
        start(2, 0);
        start(3, 0);
        start(4, 20_000);
        assertThat(List.of(1, 2, 3, 4)).noneMatch(id -> cluster.node(id).isActive());

        cluster.node(4).formatWith(SimulatedController.voters(List.of(1, 2, 3, 4)));
        assertHealsWithAllTopics();
    }

    @Test
    void theOperatorCanGiveUpAnAbsentVoterWhichThenKeepsItsLog() throws IOException {
        leaveLateTopicOnNode2();
        cluster.published().forgetAll();

        cluster.node(3).start(cluster.nowMs(), OptionalLong.of(0));
        cluster.runFor(15_000);

        assertThat(topicsOf(3)).isEqualTo(topics);
        assertThatThrownBy(() -> start(2, 10_000)).hasMessageContaining("different histories");
    }

    @Test
    void anEmptyVoterFollowsAtOnceAndCountsSoonWhileAnotherIsDown() throws IOException {
        found(5, 0, 1);
        cluster.node(4).kill(false);
        cluster.formatAgain(List.of(5));
        cluster.runFor(8_000);

        start(5, 4_000);
        assertThat(topicsOf(5)).isEqualTo(topics);
        assertThat(cluster.node(5).loop().quorum().isCatchingUp()).isTrue();

        cluster.runFor(10_000);
        cluster.leader().kill(false);
        cluster.runFor(10_000);
        assertThat(cluster.call(Harness.topic("next", 1)).error).isNull();
    }

    @Test
    void aSurvivorStopsBesideALaterFoundingAndCanStillWin() throws IOException {
        found(3, 0, 1);
        cluster.node(1).kill(true);
        cluster.formatAgain(List.of(2, 3));
        cluster.published().forgetAll();
        start(2, 0);
        start(3, PAST_PATIENCE_MS);
        assertThat(topicsOf(cluster.leader().id())).isEmpty();

        assertThatThrownBy(() -> start(1, 10_000))
                .hasMessageContainingAll("different histories", "To keep this node's metadata");

        cluster.node(1).kill(false);
        cluster.formatAgain(List.of(2, 3));
        cluster.published().forgetAll();
        assertHealsWithAllTopics();
    }

    @Test
    void aNodeWithRecordsKeepsEmptyVotersFromFounding() throws IOException {
        found(3, 1, 1);
        cluster.node(1).kill(false);
        cluster.formatAgain(List.of(2, 3));

        start(2, 0);
        start(3, PAST_PATIENCE_MS);

        assertHealsWithAllTopics();
    }

    @Test
    void aNodeWithoutAVoteThatIsAheadStopsAndThenFollows() throws IOException {
        found(3, 1, 1);
        cluster.node(1).kill(false);
        cluster.runFor(8_000);
        cluster.formatAgain(List.of(2, 3));

        assertThatThrownBy(cluster::heal).hasMessageContaining("Start it again");

        cluster.node(4).kill(false);
        assertHealsWithAllTopics();
    }

    @Test
    void theOnlyFounderOfAGrownClusterDoesNotFoundASecondOne() throws IOException {
        found(1, 2, 1);
        cluster.letNodesJoin();
        cluster.runFor(20_000);
        cluster.formatAgain(List.of(1));

        start(1, 15_000);

        assertThat(topicsOf(1)).isEqualTo(topics);
    }

    @Test
    void aSurvivorNamesTheListForTheFormat() {
        QuorumHistory.State quorum = new QuorumHistory.State((short) 1, SimulatedController.voters(List.of(1, 2)));

        assertThat(QuorumAdvice.forSurvivor(quorum))
                .endsWith(
                        "--initial-controllers 1@node-1:9093:AAAAAAAAAAEAAAAAAAAAAQ,2@node-2:9093:AAAAAAAAAAIAAAAAAAAAAg");
    }
}
