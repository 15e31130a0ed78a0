package io.ottla.broker.status.rule;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.status.ClusterState.Group;
import io.ottla.broker.status.ClusterState.Partition;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Owners;
import io.ottla.broker.status.print.CommandLines;
import io.ottla.broker.status.print.StatusText;
import io.ottla.controller.team.Team;
import io.ottla.controller.team.Teams;
import io.ottla.storage.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A finding names a team's owner only if it is that team's problem alone. */
class OwnersTest {
    private static final Teams TEAMS =
            Teams.of(List.of(Team.owning("pay.", "payments"), Team.owning("ship.", "shipping")));

    @ParameterizedTest
    @CsvSource({
        "audit, pay.a pay.b, payments",
        "ship.labels, pay.a, shipping",
        "audit, pay.a ship.a,",
        "audit, pay.a logs,"
    })
    void aGroupHasTheOwnerOfItsIdOrElseOfAllItsTopics(String group, String topics, String owner) {
        Facts facts = new Facts().ownedBy(new Owners(TEAMS, Map.of(group, Set.of(topics.split(" ")))));
        facts.groups.add(new Group(group, "classic", false, 5, true));

        assertThat(facts.findings()).map(Finding::owner).containsExactly(Optional.ofNullable(owner));
        assertThat(new StatusText(new CommandLines(List.of())).lines(Status.of(facts.state())))
                .filteredOn(line -> line.contains("Owner"))
                .isEqualTo(owner == null ? List.of() : List.of("  Owner: " + owner));
    }

    @Test
    void thePartitionsOfTwoTeamsHaveNoOwner() {
        assertThat(ownerOfPartitionsIn("pay.a", "pay.b")).contains("payments");
        assertThat(ownerOfPartitionsIn("pay.a", "ship.a")).isEmpty();
    }

    private static Optional<String> ownerOfPartitionsIn(String... topics) {
        List<Partition> partitions = Stream.of(topics)
                .map(topic -> new Partition(
                        new TopicPartition(topic, 0), 1, List.of(1, 2), List.of(1), List.of(), List.of(), 1))
                .toList();
        return new Owners(TEAMS, Map.of()).of(ReplicaRules.about(Kind.UNDER_REPLICATED, partitions, "lack a replica"));
    }
}
