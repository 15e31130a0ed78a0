package io.ottla.broker.observe.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.observe.status.Level;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the start page of the web console names the most urgent problem, with its remedy. */
class ConditionTest {
    private static final Snapshot.Folder ROOMY = new Snapshot.Folder(1, "/data", 1_000, 500, null, false);
    private static final Snapshot.Folder FULL = new Snapshot.Folder(1, "/data", 1_000, 40, null, false);

    private static Snapshot snapshot(
            int leader, List<Integer> inSync, Snapshot.Folder folder, Map<Integer, String> away) {
        Snapshot.Partition partition = new Snapshot.Partition(0, leader, List.of(1, 2), inSync, List.of(), 0, 0, 0);
        var topics = Map.of("t", new Snapshot.Topic("t", Uuid.ZERO, false, List.of(partition)));
        var brokers = List.of(new Snapshot.Broker(1, "one", 9092, null), new Snapshot.Broker(2, "two", 9092, null));
        return new Snapshot(0, "c", brokers, topics, Map.of(), List.of(folder), away, "", Snapshot.Sight.ALL);
    }

    private static Condition condition(int leader, List<Integer> inSync, Snapshot.Folder folder) {
        return Condition.of(snapshot(leader, inSync, folder, Map.of()), Findings.NONE, "", 1)
                .getFirst();
    }

    @Test
    void aPartitionWithoutALeaderComesFirstAndHasItsCommand() {
        View view = new View(snapshot(-1, List.of(2), FULL, Map.of(2, Census.NOT_RUNNING)), List.of(), List.of(), "");

        assertThat(Pages.now(view, Findings.NONE, 1).toString())
                .startsWith(
                        "{\"level\":\"bad\",\"sentence\":\"1 partition without a leader: neither read nor written\","
                                + "\"cause\":\"topics/t\"")
                .contains("Broker 2 is down.", "\"remedy\":\"Bring back broker 2.")
                .contains("--election-type unclean --topic=t --partition=0 --bootstrap-server one:9092\"");
    }

    @Test
    void aMissingReplicaAndAFullDiskAreWarnings() {
        assertThat(condition(1, List.of(1), FULL).sentence())
                .isEqualTo("1 partition with a replica that is missing or behind");
        assertThat(condition(1, List.of(1, 2), FULL))
                .extracting(Condition::level, Condition::sentence, Condition::cause)
                .containsExactly(Level.WARNING, "The disk of /data on broker 1 has 4 % left", "cluster");
    }

    @Test
    void aClusterWithoutProblemsIsWell() {
        assertThat(condition(1, List.of(1, 2), ROOMY))
                .extracting(Condition::level, Condition::sentence)
                .containsExactly(Level.GOOD, "All is well: 2 brokers, 1 topic, 0 groups");
    }

    @Test
    void allBrokersThatDoNotAnswerAreNamed() {
        Snapshot snapshot = snapshot(1, List.of(1, 2), ROOMY, Map.of(1, "timed out", 2, Census.NOT_RUNNING));

        assertThat(Condition.of(snapshot, Findings.NONE, "", 1))
                .map(Condition::sentence)
                .containsExactly("Broker 2 is down", "No answer from broker 1");
    }

    @Test
    void aBrokerThatDoesNotAnswerIsTheProblem() {
        assertThat(Condition.of(Snapshot.NONE, Findings.NONE, "No answer", 1)
                        .getFirst()
                        .level())
                .isEqualTo(Level.BAD);
    }

    @Test
    void missingGroupsAreAWarning() {
        assertThat(Condition.of(Snapshot.NONE, Findings.NONE, "", 1).getFirst().sentence())
                .startsWith("Groups may be missing: ");
    }
}
