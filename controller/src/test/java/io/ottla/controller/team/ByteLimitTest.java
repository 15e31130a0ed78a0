package io.ottla.controller.team;

import static io.ottla.controller.team.TeamCluster.MIB;
import static io.ottla.controller.team.TeamCluster.assertRefused;
import static io.ottla.controller.team.TeamCluster.sized;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.IncrementalAlterConfigs;
import io.ottla.controller.image.ConfigResource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The limit of bytes at full retention. The team may have 100 MiB. */
final class ByteLimitTest {
    private final TeamCluster teams = new TeamCluster();

    ByteLimitTest() {
        teams.declare("pay.", "\"maxBytes\":" + 100 * MIB);
    }

    @Test
    void eachReplicaCountsWithItsRetentionAndOneSegment() {
        assertThat(teams.create("pay.a", 2, 3, sized(10))).isEmpty();

        assertRefused(
                teams.create("pay.b", 1, 1, sized(41)),
                "at most 100 MiB at full retention. The team has 60 MiB, and the change would add 41 MiB.");
        assertRefused(teams.grow("pay.a", 4), "would add 60 MiB");
        assertRefused(teams.configure("pay.a", "segment.bytes", Long.toString(8 * MIB)), "would add 42 MiB");
        assertRefused(teams.configure("pay.a", "segment.bytes", null), "The team has 60 MiB");
        assertThat(teams.create("pay.b", 1, 1, sized(40))).isEmpty();
        assertThat(teams.useOf("pay.")).isEqualTo(new TeamUse(2, 3, 100 * MIB, 0, 0));
    }

    @Test
    void noChangeLetsATopicGrowWithoutEnd() {
        assertRefused(
                teams.create("pay.a", 1, 1, Map.of("retention.ms", "1000")),
                "pay.a could grow without end. Set its retention.bytes.");
        assertThat(teams.create("pay.a", 1, 1, sized(10))).isEmpty();

        assertRefused(teams.configure("pay.a", "retention.bytes", "-1"), "without end");
        assertRefused(teams.configure("pay.a", "retention.bytes", null), "without end");
        assertRefused(teams.replaceSettings(ConfigResource.topic("pay.a"), Map.of()), "without end");
        assertRefused(teams.configure("pay.a", "cleanup.policy", "compact"), "lacks delete");
        assertRefused(teams.configure("pay.a", "cleanup.policy", ""), "lacks delete");
        assertThat(teams.configure("pay.a", "cleanup.policy", "compact, delete"))
                .isEmpty();
        assertThat(teams.configure("pay.a", "retention.ms", "-1")).isEmpty();
    }

    @Test
    void aLongerPrefixMakesRoomForCompactedTopics() {
        teams.declare("pay.state.", "\"maxPartitions\":4");

        assertThat(teams.create("pay.state.a", 4, 1, Map.of("cleanup.policy", "compact")))
                .isEmpty();
    }

    @Test
    void theDefaultsOfTheClusterCount() {
        sized(30).forEach((key, value) -> teams.configure(ConfigResource.CLUSTER_DEFAULT, key, value));

        assertThat(teams.create("pay.a", 3, 1, Map.of())).isEmpty();
        assertRefused(teams.create("pay.b", 1, 1, Map.of()), "The team has 90 MiB");
    }

    @Test
    void aHugeRetentionDoesNotOverflow() {
        assertRefused(teams.create("pay.a", 2, 2, Map.of("retention.bytes", Long.toString(1L << 62))), "would add");
        assertRefused(
                teams.create("pay.a", 1, 1, Map.of("retention.bytes", Long.toString(Long.MAX_VALUE))), "would add");
    }

    @Test
    void theSettingsOfOneRequestCountTogether() {
        Map<ConfigResource, Map<String, IncrementalAlterConfigs.Change>> changes = new LinkedHashMap<>();
        Map.of("pay.a", 10, "pay.b", 10, "pay.c", 10, "pay.d", 60)
                .forEach((name, mib) -> teams.create(name, 1, 1, sized(mib)));
        new TreeMap<>(Map.of("pay.a", 20, "pay.b", 11, "pay.c", 5))
                .forEach((name, mib) -> changes.put(
                        ConfigResource.topic(name),
                        Map.of(
                                "retention.bytes",
                                new IncrementalAlterConfigs.Set(sized(mib).get("retention.bytes")))));

        assertThat(teams.cluster
                        .accept(new IncrementalAlterConfigs(changes, false))
                        .values())
                .map(Optional::isPresent)
                .containsExactly(false, true, false);
        assertThat(teams.useOf("pay.").bytes()).isEqualTo(95 * MIB);
    }

    @Test
    void addedReplicasCountFromTheStartOfTheirMoveAndMovedOnesOnce() {
        assertThat(teams.create("pay.a", 1, 1, sized(40))).isEmpty();
        int leader = teams.cluster.partition("pay.a", 0).leader();
        int other = 1 + leader % 3;

        assertRefused(teams.move("pay.a", 1, 2, 3), "would add 80 MiB");
        assertThat(teams.move("pay.a", other)).isEmpty();
        assertThat(teams.useOf("pay.").bytes()).isEqualTo(40 * MIB);
        assertThat(teams.move("pay.a", leader, other)).isEmpty();
        assertRefused(teams.create("pay.b", 1, 1, sized(21)), "The team has 80 MiB");
        assertThat(teams.move("pay.a")).isEmpty();
        assertThat(teams.create("pay.b", 1, 1, sized(60))).isEmpty();
    }

    /** A cancellation returns to all replicas that the last move did not add. Those include the first move's target. */
    @Test
    void aChangedMoveCountsTheReplicasThatItsCancellationKeeps() {
        assertThat(teams.create("pay.a", 1, 1, sized(60))).isEmpty();
        int second = 1 + teams.cluster.partition("pay.a", 0).leader() % 3;
        int third = 1 + second % 3;
        assertThat(teams.move("pay.a", second)).isEmpty();

        assertRefused(teams.move("pay.a", third), "would add 60 MiB", "Cancel the running reassignment first");
        assertThat(teams.move("pay.a")).isEmpty();
        assertThat(teams.move("pay.a", third)).isEmpty();
        assertThat(teams.useOf("pay.").bytes()).isEqualTo(60 * MIB);
    }

    @Test
    void aMoveThatIsChangedToFewerReplicasCountsThemToo() {
        assertThat(teams.create("pay.a", 1, 1, sized(40))).isEmpty();
        teams.cluster.withBrokers(4, 5);
        int leader = teams.cluster.partition("pay.a", 0).leader();
        assertThat(teams.move("pay.a", 4, 5)).isEmpty();

        assertRefused(teams.move("pay.a", 1 + leader % 3), "would add 40 MiB");
    }
}
