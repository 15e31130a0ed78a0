package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.status.ClusterState.Group;
import io.ottla.broker.status.rule.Facts;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests that the start page tells of heat and imbalance, and links to their causes. */
class StrainTest {
    /** A topic on broker 1, with a partition for each rate. */
    private static Snapshot.Topic topic(double... rates) {
        var partitions = IntStream.range(0, rates.length)
                .mapToObj(index -> new Snapshot.Partition(index, 1, List.of(1), List.of(1), 0, rates[index], 0));
        return new Snapshot.Topic("t", Uuid.ZERO, false, partitions.toList());
    }

    private static List<Condition> conditions(boolean isSecondCordoned, Snapshot.Sight sight) {
        var brokers = List.of(new Snapshot.Broker(1, "a", 1, null), new Snapshot.Broker(2, "b", 1, null));
        var folders = List.of(
                new Snapshot.Folder(1, "/", 9, 9, null, false, 0),
                new Snapshot.Folder(2, "/", 9, 9, null, isSecondCordoned, 0));
        Facts facts = new Facts();
        facts.groups.add(new Group("slow", "classic", false, 1_200, true));
        facts.groups.add(new Group("left", "classic", true, 11, true));
        var topics = Map.of("t", topic(500, 3_000, 500));
        var snapshot = new Snapshot(0, "c", brokers, topics, Map.of(), folders, Map.of(), "", sight);
        return Condition.of(facts.state(), snapshot, Findings.NONE, 1);
    }

    @Test
    void theConsolesOwnHintsComeAfterTheFindingsOfStatus() {
        List<Condition> conditions = conditions(false, Snapshot.Sight.ALL);

        assertThat(conditions)
                .map(Condition::cause)
                .containsExactly("groups/slow", "groups/left", "cluster", "topics/t");
        assertThat(conditions)
                .map(Condition::sentence)
                .contains(
                        "Replicas are out of balance: broker 1 has 3, broker 2 has 0",
                        "Partition 1 of t is hot: it gets 75 % of the records");
    }

    @Test
    void aCordonedBrokerAndHiddenTopicsAreNoImbalance() {
        assertThat(conditions(true, Snapshot.Sight.ALL)).map(Condition::cause).doesNotContain("cluster");
        assertThat(conditions(false, Snapshot.Sight.SOME_TOPICS))
                .map(Condition::cause)
                .doesNotContain("cluster");
    }

    @Test
    void slowEvenAndUnknownTrafficIsNotHot() {
        assertThat(Strain.heat(
                        List.of(topic(900, 0), topic(5_000, 2_000), topic(9_000), topic(Double.NaN, Double.NaN))))
                .isEmpty();
    }
}
