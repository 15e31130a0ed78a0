package io.ottla.controller.team;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Teams among the settings of all brokers, and the search for a topic's team. */
final class StoredTeamsTest {
    private final TeamCluster teams = new TeamCluster();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        pay. | 200                                 | must be a JSON object
        pay. | {"maxPartitions":1}                 | lacks a valid owner
        pay. | {"owner":"a","maxPartition":1}      | may have only the fields
        pay. | {"owner":"a","maxBytes":"5GB"}      | lacks a valid maxBytes
        pay. | {"owner":"a","minReplicas":-3}      | 1 or more
        pay. | {"owner":"a\\nb"}                    | one line
        pay* | {"owner":"a"}                       | without wildcards
        ''   | {"owner":"a"}                       | the beginning of a topic
        """)
    void aWrongValueIsRefused(String prefix, String value, String reason) {
        ApiError error = teams.configure(ConfigResource.CLUSTER_DEFAULT, Team.KEY + prefix, value)
                .orElseThrow();

        assertThat(error.code()).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(error.message()).contains(reason);
    }

    @Test
    void aSingleBrokerHasNoTeams() {
        assertThat(teams.configure(ConfigResource.broker(1), Team.KEY + "pay.", "{\"owner\":\"a\"}"))
                .isPresent();
    }

    @Test
    void aToolThatReplacesAllSettingsLeavesTheTeams() {
        teams.declare("pay.", "");

        assertThat(teams.replaceSettings(ConfigResource.CLUSTER_DEFAULT, Map.of()))
                .isEmpty();
        assertThat(Teams.in(teams.cluster.image()).ownerOf("pay.a")).contains("payments");
        assertThat(teams.configure(ConfigResource.CLUSTER_DEFAULT, Team.KEY + "pay.", null))
                .isEmpty();
        assertThat(Teams.in(teams.cluster.image())).isSameAs(Teams.NONE);
    }

    @Test
    void aLaterReleaseMayAddFields() {
        assertThat(Team.ofSetting(Team.KEY + "pay.", "{\"owner\":\"a\",\"maxTopics\":3}"))
                .contains(Team.owning("pay.", "a"));
    }

    @Test
    void deadLettersHaveTheOwnerOfTheirSource() {
        Teams all = Teams.of(List.of(Team.owning("pay.", "payments")));

        assertThat(all.ownerOf("dlq.of.pay.jobs")).contains("payments");
        assertThat(all.teamOf("dlq.of.pay.jobs")).isEmpty();
    }

    @Test
    void theSearchFindsTheLongestPrefix() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            List<String> prefixes = Stream.generate(() -> name(random)).limit(8).toList();
            String topic = name(random);

            assertThat(Teams.of(prefixes.stream()
                                    .map(prefix -> Team.owning(prefix, prefix))
                                    .toList())
                            .ownerOf(topic))
                    .isEqualTo(
                            prefixes.stream().filter(topic::startsWith).max(Comparator.comparingInt(String::length)));
        }
    }

    private static String name(Random random) {
        return random.ints(1 + random.nextInt(4), 'a', 'd')
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
    }
}
