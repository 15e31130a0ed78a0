package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Signs;
import io.ottla.broker.api.sign.Viewer;
import io.ottla.broker.console.access.OwnAuthorizer;
import io.ottla.broker.console.action.Declarations;
import io.ottla.broker.console.action.Writes;
import io.ottla.broker.console.share.Copies;
import io.ottla.broker.data.follow.KeptOffsets;
import io.ottla.broker.data.repair.ReplicaStatus;
import io.ottla.broker.data.repair.ReplicaStatus.State;
import io.ottla.broker.metrics.MetricsRegistry;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.peer.client.ClusterClient;
import io.ottla.broker.status.Level;
import io.ottla.broker.status.lag.OwnQueues;
import io.ottla.broker.status.rule.Facts;
import io.ottla.controller.team.Teams;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import io.ottla.storage.log.OffsetRange;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The start page tells what this broker has found and repaired. */
class FindingsTest {
    private static final Snapshot HEALTHY = new Snapshot(
            0,
            "c",
            List.of(new Snapshot.Broker(1, "one", 1, null)),
            Map.of(),
            Map.of(),
            List.of(),
            Map.of(),
            "",
            Snapshot.Sight.ALL);

    private static ReplicaStatus replica(String topic, int partition, State state) {
        return new ReplicaStatus(new TopicPartition(topic, partition), state, 7, List.of(new OffsetRange(10, 20)));
    }

    private static KeptOffsets kept(String topic, long committed) {
        return new KeptOffsets(new TopicPartition(topic, 0), committed, 5);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            DAMAGED   | 3 | BAD     | 1 damaged replica on broker 1, not repaired yet
            FULL      | 3 | BAD     | A disk of broker 1 is full
            STALE     | 3 | WARNING | 1 stale replica on broker 1, not copied anew yet
            REPAIRING | 3 | WARNING | 1 replica of broker 1 under repair
            REPAIRED  | 3 | WARNING | 8 records truncated, and kept on broker 1
            REPAIRED  | 0 | GOOD    | All is well: 3 brokers, 0 topics, 0 groups; 1 repair on this broker
            """)
    void theSentenceNamesTheMostUrgentFinding(State state, long committed, Level level, String sentence) {
        List<ReplicaStatus> replicas = List.of(replica("t", 0, state));
        List<KeptOffsets> kept = List.of(kept("t", committed));
        List<Sign> signs = Stream.concat(Signs.ofReplicas(replicas).stream(), Signs.ofKept(kept).stream())
                .toList();

        assertThat(Condition.of(new Facts().state(), HEALTHY, new Findings(false, replicas, kept, signs), 1)
                        .getFirst())
                .extracting(Condition::level, Condition::sentence)
                .containsExactly(level, sentence);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            800000  | true  | GOOD    | All is well
            850000  | true  | WARNING | The state of broker 1 takes 85 % of its budget
            999700  | true  | BAD     | The state of broker 1 has filled its budget, so the broker refuses more
            1500000 | true  | BAD     | The state of broker 1 has filled its budget, so the broker refuses more
            1500000 | false | GOOD    | All is well
            """)
    void allIsNotWellWhileTheBudgetRunsOut(long bytes, boolean seesCluster, Level level, String sentence) {
        StateBudget budget = new StateBudget(1_000_000, kind -> {});
        budget.open(StateKind.GROUPS).set(bytes);
        var source =
                new Findings.Source(() -> false, List::of, List::of, Optional.empty(), () -> Signs.ofBudget(budget));

        Condition first = Condition.of(new Facts().state(), HEALTHY, source.shownTo(viewer(Set.of(), seesCluster)), 1)
                .getFirst();

        assertThat(first.level()).isEqualTo(level);
        assertThat(first.sentence()).startsWith(sentence);
    }

    @Test
    void hiddenTopicsAreNeitherNamedNorCounted() {
        Findings.Source source = new Findings.Source(
                () -> false,
                () -> List.of(replica("secret", 0, State.DAMAGED), replica("t", 1, State.REPAIRING)),
                () -> List.of(kept("secret", 9), kept("t", 3)),
                Optional.empty(),
                List::of);

        assertThat(source.shownTo(viewer(Set.of("t"), true)).toJson().toString())
                .isEqualToIgnoringWhitespace("""
                {"diskHanging": false, "replicaCount": 1, "replicas": [
                  {"topic": "t", "partition": 1, "state": "repairing", "since": 7, "damage": [{"first": 10, "last": 19}]}],
                 "keptCount": 1, "kept": [{"topic": "t", "partition": 0, "committed": 3, "unconfirmed": 5}]}
                """);
    }

    @Test
    void aLongListKeepsTheDamagedReplica() {
        List<ReplicaStatus> replicas = IntStream.range(0, 100)
                .mapToObj(partition -> replica("t", partition, partition == 99 ? State.DAMAGED : State.FULL))
                .toList();

        assertThat(new Findings(false, replicas, List.of(), List.of()).toJson().toString())
                .contains("\"replicaCount\":100", "\"partition\":99")
                .doesNotContain("\"partition\":98");
    }

    @Test
    @Tag("full")
    void aHangingDiskIsShownAlthoughItHoldsUpTheWatch() throws Exception {
        var home =
                new ClusterClient.Home(1, new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), new LongAdder());
        var hanging = new Findings.Source(() -> true, List::of, List::of, Optional.empty(), List::of);
        Api api = new Api(
                home,
                new OwnFacts(
                        new MetricsRegistry(),
                        hanging,
                        new OwnQueues(Optional::empty),
                        Optional.empty(),
                        Optional.empty(),
                        new OwnAuthorizer(Authorizer.NONE, "", Optional.empty(), Set.of()),
                        () -> Declarations.NONE,
                        () -> Teams.NONE,
                        null),
                Writes.NONE,
                neverRun -> {},
                () -> 0,
                new Copies(Long.MAX_VALUE, () -> 0));

        assertThat(new String(api.get("now", null), StandardCharsets.UTF_8)).contains("A disk of this broker hangs");
    }

    private static Viewer viewer(Set<String> topics, boolean seesCluster) {
        return new Viewer(seesCluster, topics::contains, topics::contains, group -> true);
    }
}
