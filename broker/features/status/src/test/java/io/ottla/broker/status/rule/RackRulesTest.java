package io.ottla.broker.status.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.status.ClusterState.Partition;
import io.ottla.broker.status.ClusterState.Presence;
import io.ottla.broker.status.ClusterState.Topic;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Quorum;
import io.ottla.broker.status.Quorum.State;
import io.ottla.broker.status.Subject;
import io.ottla.controller.balance.Layout;
import io.ottla.controller.balance.Planner;
import io.ottla.storage.TopicPartition;
import java.net.ConnectException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Six brokers lie in three racks. Rack c has the brokers 3, 6, and each rack has one of the voters 1, 2 and 3. */
class RackRulesTest {
    private static final List<Integer> OUTSIDE_C = List.of(1, 2, 4, 5);
    private static final List<Integer> IN_C = List.of(3, 6);

    private final Facts facts = new Facts().inRacks("a", "b", "c", "a", "b", "c");

    private Facts placed(int minInSync, Integer... replicas) {
        facts.topics.clear();
        return facts.topic("t", List.of(replicas), List.of(replicas), minInSync);
    }

    /** Returns the one finding about nodes, after which only its effect on the replicas follows. */
    private Finding cause(Kind kind, String sentence) {
        facts.topic("t", List.of(1, 2, 3), List.of(1, 2), 2).topic("u", List.of(4, 5, 6), List.of(4, 5), 2);
        facts.quorum = Facts.voters(State.CAUGHT_UP, State.CAUGHT_UP, State.SILENT);

        assertThat(facts.kinds()).containsExactly(kind, Kind.UNDER_REPLICATED);
        assertThat(facts.findings().getFirst().sentence()).isEqualTo(sentence);
        assertThat(facts.findings().getLast().cause()).endsWith("u. " + sentence + ".");
        return facts.findings().getFirst();
    }

    @Test
    void replicasThatShareARackAreReportedUntilTheAdvisedBalanceHasRun() {
        placed(2, 1, 4, 2);
        assertThat(facts.kinds()).containsExactly(Kind.REPLICAS_SHARE_RACK);
        assertThat(facts.command(Kind.REPLICAS_SHARE_RACK)).isEqualTo("ottla balance --apply --at");

        Layout layout = new Layout(
                facts.state().brokers().stream()
                        .map(one -> new Layout.Broker(one.id(), one.rack(), 1))
                        .toList(),
                List.of(new Layout.Partition(new TopicPartition("t", 0), List.of(1, 4, 2), 0)));
        assertThat(placed(2, Planner.balance(layout).getFirst().to().toArray(Integer[]::new))
                        .kinds())
                .isEmpty();
    }

    @Test
    void aPartitionThatSurvivesOrCouldNotSurviveIsNotReported() {
        assertThat(placed(1, 1, 4, 2).kinds()).containsExactly(Kind.MIN_INSYNC_LOW);
        assertThat(placed(1, 1).kinds()).containsExactly(Kind.SINGLE_REPLICA);
        assertThat(placed(3, 1, 4, 2).kinds()).containsExactly(Kind.MIN_INSYNC_HIGH);

        placed(2, 1, 4, 2);
        assertThat(facts.inRacks("a", "b", "b", "a", "b", "a").kinds()).isEmpty();
        assertThat(facts.inRacks("a", "a", "a", "a", "a", "a").kinds()).isEmpty();
    }

    @Test
    void twoRacksCanKeepAReplica() {
        placed(2, 1, 4, 6).inRacks("a", "b", "b", "a", "b", "a");

        assertThat(facts.findings().getFirst().cause()).endsWith("One rack has all replicas of 1 partition.");
    }

    @Test
    void theRiskAfterTheDrainOfARackIsReportedWithItsCordons() {
        placed(2, 1, 4, 2).cordoned.addAll(IN_C);

        assertThat(facts.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.kind()).isEqualTo(Kind.REPLICAS_SHARE_RACK);
            assertThat(finding.remedy()).startsWith("Remove the cordon of brokers 3, 6,");
        });
    }

    @Test
    void aCordonIsNoRiskWhileTheReplicasAreSpread() {
        placed(2, 1, 2, 3).cordoned.addAll(IN_C);

        assertThat(facts.kinds()).isEmpty();
    }

    @Test
    void aMoveIsJudgedByItsTarget() {
        var moving = new Partition(
                new TopicPartition("t", 0), 1, List.of(1, 2, 3, 4), List.of(1, 2, 4), List.of(3), List.of(4), 2);
        facts.topics.add(new Topic("t", false, false, List.of(moving)));
        assertThat(facts.kinds()).containsExactly(Kind.MOVES);

        facts.inRacks("a", "b", "a", "c", "b", "c");
        assertThat(facts.kinds()).contains(Kind.REPLICAS_SHARE_RACK);
    }

    @Test
    void votersThatShareARackAreReportedUntilOneIsReplaced() {
        facts.inRacks("a", "a", "b", "b", "c", "c");
        assertThat(facts.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.kind()).isEqualTo(Kind.CONTROLLERS_SHARE_RACK);
            assertThat(finding.remedy()).endsWith("remove one of rack a.");
        });

        facts.quorum = Optional.of(new Quorum(
                1,
                Stream.of(1, 3, 5)
                        .map(id -> new Quorum.Voter(id, State.CAUGHT_UP))
                        .toList()));
        assertThat(facts.kinds()).isEmpty();
    }

    @Test
    void aDeadRackIsOneFinding() {
        IN_C.forEach(id -> facts.broker(id, Presence.DOWN, new ConnectException()));

        Finding finding = cause(Kind.BROKER_DOWN, "Rack c is down");

        assertThat(finding.subject()).isEqualTo(Subject.ofRack("c", 3));
        assertThat(finding.remedy()).startsWith("Start each broker");
        assertThat(facts.findings().getLast().remedy()).isEqualTo("Bring back rack c.");
    }

    @Test
    void aRackThatTimesOutIsNotToBeStarted() {
        IN_C.forEach(id -> facts.broker(id, Presence.SILENT, new SocketTimeoutException()));

        assertThat(cause(Kind.BROKER_SILENT, "Rack c is down or cut off").remedy())
                .startsWith("Check the machines");
    }

    @Test
    void theComplaintsOfAFencedRackBlameNoOtherBroker() {
        IN_C.forEach(id -> facts.misses(id, Presence.DOWN, OUTSIDE_C));

        cause(Kind.BROKER_DOWN, "Rack c is cut off from the other racks");
    }

    @Test
    void aRackWhoseHeartbeatsArriveCanBeCutOffToo() {
        IN_C.forEach(id -> facts.misses(id, Presence.RUNNING, OUTSIDE_C));
        OUTSIDE_C.forEach(id -> facts.misses(id, Presence.RUNNING, IN_C));

        cause(Kind.BROKER_UNREACHED, "Rack c is cut off from the other racks");
    }

    @Test
    void aBrokenLinkNamesBothRacks() {
        IN_C.forEach(id -> facts.misses(id, Presence.RUNNING, List.of(1, 4)));

        cause(Kind.BROKER_UNREACHED, "The link between racks a and c is broken");
    }

    @Test
    void fromInsideARackThatIsCutOffTheOthersAreNotBlamed() {
        facts.quorum = Optional.of(Quorum.INACTIVE);
        IN_C.forEach(id -> facts.misses(id, Presence.RUNNING, OUTSIDE_C));
        OUTSIDE_C.forEach(id -> facts.broker(id, Presence.SILENT, new SocketTimeoutException()));
        assertThat(facts.kinds()).containsExactly(Kind.NO_CONTROLLER, Kind.BROKER_SILENT);
        assertThat(facts.findings().getLast().sentence()).isEqualTo("Rack c is cut off from the other racks");

        OUTSIDE_C.forEach(id -> facts.broker(id, Presence.SILENT, new ConnectException()));
        assertThat(facts.findings()).map(Finding::sentence).endsWith("Rack a is down", "Rack b is down");
    }

    @Test
    void theFaultOfOneBrokerIsNotThatOfItsRack() {
        OUTSIDE_C.forEach(id -> facts.misses(id, Presence.RUNNING, List.of(6)));
        assertThat(facts.findings())
                .map(Finding::sentence)
                .containsExactly("Broker 6 is out of reach of brokers 1, 2, 4, 5");

        OUTSIDE_C.forEach(id -> facts.broker(id, Presence.RUNNING));
        facts.broker(6, Presence.DOWN, new ConnectException());
        assertThat(facts.findings()).map(Finding::sentence).containsExactly("Broker 6 is down");

        facts.inRacks("a", "b", "c", "a", "b", "d");
        assertThat(facts.findings().getFirst().cause()).endsWith("It is the only broker of rack d.");
    }

    @Test
    void overloadedBrokersBlameNoNetwork() {
        Sign[] late = IN_C.stream()
                .flatMap(id ->
                        Stream.of(Sign.Type.UNREACHED, Sign.Type.ANSWERS_LATE).map(type -> Sign.ofBroker(type, id, "")))
                .toArray(Sign[]::new);
        OUTSIDE_C.forEach(id -> facts.says(id, late));

        assertThat(facts.findings()).hasSize(2).allSatisfy(finding -> {
            assertThat(finding.sentence()).contains("responds too late");
            assertThat(finding.remedy()).contains("CPU");
        });
    }
}
