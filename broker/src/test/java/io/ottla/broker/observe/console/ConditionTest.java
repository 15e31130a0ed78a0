package io.ottla.broker.observe.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that the sentence on the start page of the web console names the most urgent problem. */
class ConditionTest {
    private static final Snapshot.Folder ROOMY = new Snapshot.Folder(1, "/data", 1_000, 500, null, false);
    private static final Snapshot.Folder FULL = new Snapshot.Folder(1, "/data", 1_000, 40, null, false);

    private static Condition condition(int leader, List<Integer> inSync, Snapshot.Folder folder) {
        Snapshot.Partition partition = new Snapshot.Partition(0, leader, List.of(1, 2), inSync, List.of(), 0, 0, 0);
        Snapshot.Topic topic = new Snapshot.Topic("t", Uuid.ZERO, false, List.of(partition));
        Snapshot.Broker broker = new Snapshot.Broker(1, "localhost", 9092, null);
        return Condition.of(
                        new Snapshot(
                                0,
                                "c",
                                List.of(broker),
                                Map.of("t", topic),
                                Map.of(),
                                List.of(folder),
                                Map.of(),
                                "",
                                Snapshot.Sight.ALL),
                        Findings.NONE,
                        "")
                .getFirst();
    }

    @Test
    void aPartitionWithoutALeaderComesBeforeEverythingElse() {
        assertThat(condition(-1, List.of(2), FULL))
                .isEqualTo(new Condition(
                        Condition.Level.BAD, "1 partition without a leader: neither read nor written", "topics/t"));
    }

    @Test
    void aMissingReplicaAndAFullDiskAreWarnings() {
        assertThat(condition(1, List.of(1), FULL).sentence())
                .isEqualTo("1 partition with a replica that is missing or behind");
        assertThat(condition(1, List.of(1, 2), FULL))
                .isEqualTo(new Condition(
                        Condition.Level.WARNING, "The disk of /data on broker 1 has 4 % left", "cluster"));
    }

    @Test
    void aClusterWithoutProblemsIsWell() {
        assertThat(condition(1, List.of(1, 2), ROOMY))
                .isEqualTo(new Condition(Condition.Level.GOOD, "All is well: 1 broker, 1 topic, 0 groups", null));
    }

    @Test
    void allBrokersThatDoNotAnswerAreNamed() {
        Map<Integer, String> unreachable = Map.of(3, "not running", 2, "not running");
        assertThat(Condition.of(
                                new Snapshot(
                                        0,
                                        "c",
                                        List.of(),
                                        Map.of(),
                                        Map.of(),
                                        List.of(),
                                        unreachable,
                                        "",
                                        Snapshot.Sight.ALL),
                                Findings.NONE,
                                "")
                        .getFirst()
                        .sentence())
                .isEqualTo("No answer from brokers 2, 3");
    }

    @Test
    void aBrokerThatDoesNotAnswerIsTheProblem() {
        assertThat(Condition.of(Snapshot.NONE, Findings.NONE, "No answer")
                        .getFirst()
                        .level())
                .isEqualTo(Condition.Level.BAD);
    }

    @Test
    void missingGroupsAreAWarning() {
        assertThat(Condition.of(Snapshot.NONE, Findings.NONE, "").getFirst().sentence())
                .startsWith("Groups may be missing: ");
    }
}
