package io.ottla.broker.provision;

import static io.ottla.broker.provision.Resources.read;
import static io.ottla.broker.provision.Resources.team;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.provision.format.Export;
import io.ottla.broker.provision.plan.Change;
import io.ottla.broker.provision.plan.Declared;
import io.ottla.broker.provision.plan.Found;
import io.ottla.broker.provision.plan.Plan;
import io.ottla.controller.team.Team;
import io.ottla.controller.team.Teams;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Teams in the files of {@code apply} and {@code export}. */
final class TeamFilesTest {
    private static final Declared PAYMENTS =
            read(team("payments", "topicPrefix: pay., maxPartitions: 200, maxBytes: 1.5GB, minReplicas: 3"));

    private static Found with(Declared declared) {
        Teams teams =
                Teams.of(declared.teams().stream().map(Declared.TeamAt::team).toList());
        return new Found(Map.of(), Map.of(), Map.of(), List.of(), Map.of(), Map.of(), teams);
    }

    @Test
    void theOwnerIsTheNameAndTheBytesTakeAUnit() {
        assertThat(PAYMENTS.teams().getFirst().team())
                .isEqualTo(new Team(
                        "pay.", "payments", OptionalInt.of(200), OptionalLong.of(1_500_000_000), OptionalInt.of(3)));
        assertThat(PAYMENTS.withReplicasAtMost(1).teams().getFirst().team().minReplicas())
                .hasValue(1);
    }

    @Test
    void anExportReadsAsTheSameTeams() {
        Found found =
                with(read(team("a", "topicPrefix: '007', owner: 'Zoë \"#pay\": <a@example.com>', maxBytes: 8000000TiB")
                        + team("no", "topicPrefix: _")));

        assertThat(with(read(String.join("\n", new Export(found).lines())))).isEqualTo(found);
    }

    @Test
    void applyRemovesAnAbsentLimitAndAStartChangesNoTeam() {
        Declared changed = read(team("payments", "topicPrefix: pay., maxPartitions: 300, minReplicas: 3"));

        assertThat(Plan.toMatch(changed, with(PAYMENTS)).changes())
                .map(Change::text)
                .containsExactly(
                        "change the team with the prefix 'pay.': reset maxBytes (was 1500000000), maxPartitions=300 (was 200)");
        assertThat(Plan.toMatch(PAYMENTS, with(PAYMENTS)).changes()).isEmpty();
        assertThat(Plan.toAdd(changed, with(PAYMENTS)).changes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        maxPartitions: 1                     | lacks the field topicPrefix
        topicPrefix: 'pay.*'                 | without wildcards
        topicPrefix: b, maxPartition: 1      | did you mean maxPartitions?
        topicPrefix: b, maxPartitions: 0     | from 1 to
        topicPrefix: b, maxBytes: 5G         | such as 500000, 50MB or 1.5GiB
        topicPrefix: b, maxBytes: 500        | maxBytes is 500 bytes, which is less than the smallest segment
        topicPrefix: b, maxBytes: -1         | from 1 on
        topicPrefix: a                       | the prefix 'a' is already declared in f, line 1
        """)
    void aWrongTeamIsRefusedWithItsLine(String spec, String reason) {
        assertThatThrownBy(() -> read(team("first", "topicPrefix: a") + team("second", spec)))
                .hasMessageStartingWith("f, line 2: ")
                .hasMessageContaining(reason);
    }
}
