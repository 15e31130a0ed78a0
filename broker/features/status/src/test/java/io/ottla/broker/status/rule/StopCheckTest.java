package io.ottla.broker.status.rule;

import static io.ottla.broker.status.rule.Facts.ALL;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.status.ClusterState.Partition;
import io.ottla.broker.status.ClusterState.Presence;
import io.ottla.broker.status.ClusterState.Topic;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Gap;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.Quorum.State;
import io.ottla.broker.status.rule.StopCheck.Answer;
import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A node may stop only if the others keep the quorum and each partition writable. */
class StopCheckTest {
    private final Facts facts = new Facts();

    private StopCheck check(int nodeId, Kind... ignored) {
        return StopCheck.of(facts.state(), new StopCheck.Nodes(List.of(nodeId), List.of()), Set.of(ignored));
    }

    private StopCheck checkRack(String rack, Integer... more) {
        return StopCheck.of(facts.state(), new StopCheck.Nodes(List.of(more), List.of(rack)), Set.of());
    }

    private StopCheck checkAll(Integer... ids) {
        return StopCheck.of(facts.state(), new StopCheck.Nodes(List.of(ids), List.of()), Set.of());
    }

    private List<Kind> obstacles(int nodeId) {
        return check(nodeId).obstacles().stream().map(Finding::kind).toList();
    }

    @Test
    void onlyTheNodeThatIsOutOfSyncMayStop() {
        facts.topic("t", ALL, List.of(1, 2), 2);

        assertThat(check(3).answer()).isEqualTo(Answer.YES);
        assertThat(obstacles(1)).containsExactly(Kind.REPLICA_NEEDED);
        assertThat(check(1).isWorthWaiting()).isTrue();
    }

    @Test
    void aNodeThatCatchesUpIsNeededWhileWritesAreRefused() {
        facts.topic("t", ALL, List.of(1), 2);
        assertThat(obstacles(3)).containsExactly(Kind.REPLICA_NEEDED);

        facts.broker(3, Presence.DOWN);
        assertThat(check(3).answer()).isEqualTo(Answer.YES);
    }

    @Test
    void aReplicaInSyncCountsOnlyIfItsBrokerAnswers() {
        facts.topic("t", ALL, ALL, 2);
        assertThat(check(1).answer()).isEqualTo(Answer.YES);

        facts.broker(3, Presence.SILENT);
        assertThat(check(1).obstacles())
                .singleElement()
                .extracting(Finding::cause)
                .asString()
                .endsWith("Broker 3 does not respond.");
    }

    @Test
    void anUnknownSettingNeedsAllOtherReplicas() {
        facts.topic("t", ALL, List.of(1, 2), Partition.UNKNOWN);

        assertThat(obstacles(1)).containsExactly(Kind.REPLICA_NEEDED);
    }

    @Test
    void aVoterIsNeededWhileAnotherIsAway() {
        facts.broker(4, Presence.RUNNING).quorum = Facts.voters(State.CAUGHT_UP, State.CAUGHT_UP, State.BEHIND);

        assertThat(obstacles(2)).containsExactly(Kind.CONTROLLER_NEEDED);
        assertThat(obstacles(3)).isEmpty();
        assertThat(obstacles(4)).isEmpty();

        facts.quorum = Optional.of(Quorum.INACTIVE);
        assertThat(obstacles(4)).containsExactly(Kind.NO_CONTROLLER);
    }

    @Test
    void noWaitHelpsWithoutASpare() {
        facts.topic("t", List.of(1), List.of(1), 2).quorum = Facts.voters(State.CAUGHT_UP, State.CAUGHT_UP);

        assertThat(obstacles(1)).containsExactly(Kind.NO_SPARE_CONTROLLER, Kind.NO_SPARE_REPLICA);
        assertThat(check(1).isWorthWaiting()).isFalse();
        assertThat(check(1, Kind.NO_SPARE_CONTROLLER, Kind.NO_SPARE_REPLICA).answer())
                .isEqualTo(Answer.YES);
    }

    @Test
    void moreReplicasAreAdvisedOnlyIfBrokersAreLeftForThem() {
        facts.topic("t", List.of(1), List.of(1), 1);
        assertThat(check(1).obstacles().getFirst().remedy()).contains("balance --replicas");

        facts.topic("everywhere", ALL, ALL, 3);
        assertThat(check(1).obstacles().getFirst().remedy()).startsWith("Add brokers");
    }

    @Test
    void anAcceptedPauseStillWaitsForTheOtherReplica() {
        facts.topic("t", List.of(1, 2), List.of(1), 2);

        assertThat(check(1, Kind.NO_SPARE_REPLICA).isWorthWaiting()).isTrue();
    }

    @Test
    void theOnlyTargetOfAMoveIsNeeded() {
        var moving = new Partition(new TopicPartition("t", 0), 1, List.of(2, 1), List.of(1), List.of(2), List.of(1), 1);
        facts.topics.add(new Topic("t", false, false, List.of(moving)));

        assertThat(obstacles(2)).containsExactly(Kind.NO_SPARE_REPLICA);
        assertThat(obstacles(1)).containsExactly(Kind.REPLICA_NEEDED);
    }

    @Test
    void theBrokersThatStayMustReachEachOtherAndTheirDisks() {
        facts.topic("t", ALL, ALL, 2).says(2, Sign.ofBroker(Sign.Type.UNREACHED, 3, ""));
        assertThat(obstacles(1)).containsExactly(Kind.REPLICA_NEEDED);
        assertThat(obstacles(3)).isEmpty();

        facts.says(2, Sign.ofBroker(Sign.Type.DISK_HANGS, 2, ""));
        assertThat(obstacles(1)).containsExactly(Kind.REPLICA_NEEDED);
        assertThat(obstacles(2)).isEmpty();
    }

    @Test
    void hiddenTopicsLeaveTheAnswerOpen() {
        facts.gaps.add(new Gap(Gap.Part.FAULTS, ""));
        assertThat(check(1).answer()).isEqualTo(Answer.YES);

        facts.gaps.add(new Gap(Gap.Part.TOPICS, ""));
        assertThat(check(1).answer()).isEqualTo(Answer.UNKNOWN);
    }

    @Test
    void aMistypedIdIsNoYes() {
        assertThat(new StopCheck.Nodes(List.of(1, 7), List.of()).lackIn(facts.state()))
                .contains("the cluster has no broker or voter with the id 7");
        assertThat(new StopCheck.Nodes(List.of(1), List.of("x"))
                        .lackIn(facts.inRacks("a", "b").state()))
                .contains("no broker has the rack 'x'; the racks are [a, b]");
    }

    @Test
    void aRackMayStopOnceTheOtherRacksAreInSync() {
        facts.inRacks("a", "b", "c", "a", "b", "c").topic("t", List.of(4, 5, 6), List.of(4, 5), 2);
        assertThat(checkRack("a").verdict()).isEqualTo("Nodes 1, 4 may not stop yet");
        assertThat(checkRack("c").verdict()).isEqualTo("Nodes 3, 6 may stop");

        facts.topics.clear();
        facts.topic("t", List.of(4, 5, 6), List.of(4, 5, 6), 2);
        assertThat(checkRack("a").answer()).isEqualTo(Answer.YES);
    }

    @Test
    void nodesThatMayEachStopMayNotStopTogether() {
        facts.inRacks("a", "b", "c", "a", "b", "c").topic("t", List.of(1, 4, 5), List.of(1, 4, 5), 2);

        assertThat(checkRack("a").isWorthWaiting()).isFalse();
        assertThat(facts.command(Kind.REPLICAS_SHARE_RACK)).isEqualTo("ottla balance --apply --at");
        assertThat(checkRack("a").obstacles().getFirst().command()).startsWith("balance");
        assertThat(checkAll(4, 5).obstacles()).singleElement().satisfies(obstacle -> {
            assertThat(obstacle.remedy()).startsWith("Stop fewer nodes");
            assertThat(obstacle.command()).isEmpty();
        });
        assertThat(List.of(check(1), check(4), check(5))).allMatch(one -> one.answer() == Answer.YES);
    }

    @Test
    void votersThatStopTogetherMustLeaveAMajority() {
        assertThat(checkAll(1, 2).obstacles().getFirst().remedy()).startsWith("Stop at most 1 controller at once");
        assertThat(check(1).answer()).isEqualTo(Answer.YES);

        facts.quorum = Facts.voters(State.CAUGHT_UP, State.CAUGHT_UP, State.CAUGHT_UP, State.CAUGHT_UP, State.SILENT);
        assertThat(checkAll(1, 2).obstacles()).map(Finding::kind).containsExactly(Kind.CONTROLLER_NEEDED);
        assertThat(checkAll(1, 5).answer()).isEqualTo(Answer.YES);
    }

    @Test
    void aYesForARackNamesTheNodesWhoseRackIsUnknown() {
        facts.inRacks("a", "b");

        assertThat(checkRack("a").verdict()).startsWith("Node 1 may stop. The rack of node 3 is unknown");
        assertThat(checkRack("a", 3).verdict()).isEqualTo("Nodes 1, 3 may not stop");
    }
}
