package io.ottla.controller.team;

import static io.ottla.controller.team.TeamCluster.assertRefused;
import static io.ottla.controller.team.TeamCluster.topic;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.CreatePartitions;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.RestoreTopic;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The limits of partitions and of replicas. */
final class PartitionLimitTest {
    private final TeamCluster teams = new TeamCluster();

    @Test
    void aTeamGetsItsLastPartitionAndNoMore() {
        teams.declare("pay.", "\"maxPartitions\":10");
        assertThat(teams.create("pay.a", 6, 1, Map.of())).isEmpty();

        assertRefused(
                teams.create("pay.b", 5, 1, Map.of()),
                "Team limit for the prefix 'pay.' of payments: at most 10 partitions. The team has 6, and the change would add 5.");
        assertRefused(teams.grow("pay.a", 11), "The team has 6, and the change would add 5.");
        assertThat(teams.grow("pay.a", 8)).isEmpty();
        assertRefused(teams.create("pay.b", CreateTopics.DEFAULT, 1, Map.of()), "would add 3");
        assertThat(teams.create("pay.b", 2, 1, Map.of())).isEmpty();
        assertThat(teams.create("payroll", 50, 1, Map.of())).isEmpty();
    }

    @Test
    void theTopicsOfOneRequestCountTogetherAlsoIfItOnlyValidates() {
        teams.declare("pay.", "\"maxPartitions\":10");
        var topics =
                List.of(topic("pay.a", 6, 1, Map.of()), topic("pay.b", 6, 1, Map.of()), topic("pay.c", 2, 1, Map.of()));

        for (boolean validateOnly : List.of(true, false)) {
            assertThat(teams.errorsOf(new CreateTopics(topics, validateOnly)))
                    .map(Optional::isPresent)
                    .containsExactly(false, true, false);
            assertThat(teams.useOf("pay.").partitions()).isEqualTo(validateOnly ? 0 : 8);
        }
        var growths = List.of(
                new CreatePartitions.Growth("pay.a", 8, Optional.empty()),
                new CreatePartitions.Growth("pay.c", 3, Optional.empty()));
        assertThat(teams.cluster.accept(new CreatePartitions(growths, true)))
                .map(outcome -> outcome.error().isPresent())
                .containsExactly(false, true);
    }

    @Test
    void restoresAndMirrorsCount() {
        teams.declare("pay.", "\"maxPartitions\":10");
        var origin = new RestoreTopic.Origin(new Uuid(7, 7), 0, 0);

        assertRefused(
                teams.errorsOf(new RestoreTopic(topic("pay.a", 11, 1, Map.of()), origin, false))
                        .getFirst(),
                "would add 11");
        assertThat(teams.cluster.lastRecords()).isEmpty();
    }

    @Test
    void aTeamOverItsLimitCanShrinkAndChangeOtherThings() {
        teams.create("pay.a", 20, 1, Map.of());
        teams.create("pay.b", 2, 1, Map.of());
        teams.declare("pay.", "\"maxPartitions\":10,\"maxBytes\":2000000,\"minReplicas\":3");
        assertThat(teams.useOf("pay.")
                        .excesses(Teams.in(teams.cluster.image()).byPrefix().get("pay.")))
                .containsExactly("too many partitions", "2 topics of unbounded size", "2 topics with too few replicas");

        assertThat(teams.configure("pay.a", "retention.ms", "1000")).isEmpty();
        assertThat(teams.configure("pay.a", "retention.bytes", "2000")).isEmpty();
        assertThat(teams.configure("pay.a", "retention.bytes", "1000")).isEmpty();
        assertThat(teams.move("pay.b", 1 + teams.cluster.partition("pay.b", 0).leader() % 3))
                .isEmpty();
        assertRefused(teams.configure("pay.a", "retention.bytes", "1001"), "at full retention");
    }

    @Test
    void noChangeLeavesAPartitionWithFewerReplicasThanTheMinimum() {
        teams.cluster.withTopic("pay.old", List.of(List.of(1)));
        teams.declare("pay.", "\"minReplicas\":3");

        assertRefused(teams.create("pay.a", 1, 2, Map.of()), "at least 3 replicas. The topic pay.a would have 2.");
        assertRefused(teams.create("pay.a", 1, CreateTopics.DEFAULT, Map.of()), "would have 1.");
        assertThat(teams.create("pay.a", 1, 3, Map.of())).isEmpty();
        assertRefused(teams.move("pay.a", 1, 2), "would have 2.");
        assertRefused(teams.grow("pay.old", 2), "would have 1.");
        assertThat(teams.move("pay.old", 1, 2)).as("a step towards the minimum").isEmpty();
    }

    @Test
    void aTopicCountsOnlyForTheLongestPrefix() {
        teams.declare("pay", "\"maxPartitions\":2");
        teams.declare("payroll.", "\"maxPartitions\":5");

        assertThat(teams.create("payroll.a", 5, 1, Map.of())).isEmpty();
        assertThat(teams.create("pays", 2, 1, Map.of())).isEmpty();
        assertRefused(teams.create("payroll.b", 1, 1, Map.of()), "'payroll.'", "has 5");
        assertRefused(teams.create("payroll", 1, 1, Map.of()), "'pay'", "has 2");
    }

    @Test
    void theTopicsOfBrokersBelongToNoTeam() {
        teams.declare("_", "\"maxPartitions\":1,\"minReplicas\":3");

        assertThat(teams.create("__consumer_offsets", 50, 1, Map.of("cleanup.policy", "compact")))
                .isEmpty();
        assertThat(teams.useOf("_").topics()).isZero();
    }
}
