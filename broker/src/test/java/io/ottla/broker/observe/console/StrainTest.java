package io.ottla.broker.observe.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.observe.lag.Position;
import io.ottla.broker.observe.status.Level;
import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the start page tells of lag, heat and imbalance, and links to their causes. */
class StrainTest {
    private static Snapshot.Group group(String name, int members, long lag, long lagMs) {
        var position = new Position(new TopicPartition("t", 0), 0, OptionalLong.of(lag), OptionalLong.of(lagMs));
        var member = new GroupMembers.Member("m", "c", "/h", List.of());
        return new Snapshot.Group(
                name, "classic", "", 1, Collections.nCopies(members, member), List.of(position), 0, "", List.of());
    }

    /** A topic on broker 1, with a partition for each rate. */
    private static Snapshot.Topic topic(double... rates) {
        var partitions = IntStream.range(0, rates.length)
                .mapToObj(index ->
                        new Snapshot.Partition(index, 1, List.of(1), List.of(1), List.of(), 0, rates[index], 0));
        return new Snapshot.Topic("t", Uuid.ZERO, false, partitions.toList());
    }

    private static List<Condition> conditions(boolean isSecondCordoned, Snapshot.Sight sight) {
        var brokers = List.of(new Snapshot.Broker(1, "a", 1, null), new Snapshot.Broker(2, "b", 1, null));
        var folders = List.of(
                new Snapshot.Folder(1, "/", 9, 9, null, false),
                new Snapshot.Folder(2, "/", 9, 9, null, isSecondCordoned));
        var groups = Map.of("a b/c", group("a b/c", 1, 1_200, 60_000), "old", group("old", 0, 9_000, 60_000));
        var topics = Map.of("t", topic(500, 3_000, 500));
        return Condition.of(
                new Snapshot(0, "c", brokers, topics, groups, folders, Map.of(), "", sight), Findings.NONE, "", 1);
    }

    private static Condition firstWith(Snapshot.Group group) {
        var groups = Map.of(group.name(), group);
        var snapshot = new Snapshot(0, "c", List.of(), Map.of(), groups, List.of(), Map.of(), "", Snapshot.Sight.ALL);
        return Condition.of(snapshot, Findings.NONE, "", 1).getFirst();
    }

    @Test
    void eachProblemHasItsCause() {
        assertThat(conditions(false, Snapshot.Sight.ALL))
                .map(one -> one.cause() + " " + one.sentence())
                .containsExactly(
                        "groups/a%20b%2Fc Group a b/c is 1,200 records behind, by a minute or more; 2 groups lag in all",
                        "topics/t 1 topic with a single replica",
                        "cluster Replicas are out of balance: broker 1 has 3, broker 2 has 0",
                        "topics/t Partition 1 of t is hot: it gets 75 % of the records");
    }

    @ParameterizedTest
    @CsvSource({"0, 11, topics/t, groups/g", "0, 1000, groups/g, topics/t", "1, 11, groups/g, topics/t"})
    void aStoppedGroupWithLittleLagComesLast(int members, long lag, String first, String second) {
        var groups = Map.of("g", group("g", members, lag, 60_000));
        var topics = Map.of("t", topic(500, 3_000, 500));
        var snapshot = new Snapshot(0, "c", List.of(), topics, groups, List.of(), Map.of(), "", Snapshot.Sight.ALL);

        assertThat(Condition.of(snapshot, Findings.NONE, "", 1))
                .map(Condition::cause)
                .containsExactly(first, second);
    }

    @Test
    void aLongNameIsShortenedInTheSentenceButNotInTheLink() {
        String name = "n".repeat(30_000);

        Condition condition = firstWith(group(name, 1, 1, 60_000));

        assertThat(condition.sentence()).hasSizeLessThan(200).contains("nnn… is 1 record behind");
        assertThat(condition.cause()).isEqualTo("groups/" + name);
    }

    @Test
    void aCordonedBrokerAndHiddenTopicsAreNoImbalance() {
        assertThat(conditions(true, Snapshot.Sight.ALL)).map(Condition::cause).doesNotContain("cluster");
        assertThat(conditions(false, Snapshot.Sight.SOME_TOPICS))
                .map(Condition::cause)
                .doesNotContain("cluster");
    }

    @ParameterizedTest
    @CsvSource({"1, 900000, 59000, false", "1, 1, 60000, true", "0, 999, 5, false", "0, 1000, 5, true"})
    void youngRecordsCountOnlyWithoutMembers(int members, long lag, long lagMs, boolean isBehind) {
        assertThat(firstWith(group("g", members, lag, lagMs)).level() == Level.WARNING)
                .isEqualTo(isBehind);
    }

    @Test
    void slowEvenAndUnknownTrafficIsNotHot() {
        assertThat(Strain.heat(
                        List.of(topic(900, 0), topic(5_000, 2_000), topic(9_000), topic(Double.NaN, Double.NaN))))
                .isEmpty();
    }
}
