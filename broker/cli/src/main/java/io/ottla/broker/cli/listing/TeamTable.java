package io.ottla.broker.cli.listing;

import io.ottla.broker.peer.client.TeamReport;
import io.ottla.broker.text.Words;
import io.ottla.broker.text.terminal.Colour;
import io.ottla.broker.text.terminal.Table;
import io.ottla.controller.team.Team;
import io.ottla.controller.team.TeamUse;
import java.util.List;
import java.util.Optional;

/** The output of {@code ottla teams list}. */
public final class TeamTable {
    private TeamTable() {}

    public static Table of(TeamReport report) {
        Table table =
                new Table("PREFIX", "OWNER", "TOPICS", "PARTITIONS", "AT FULL RETENTION", "MIN REPLICAS", "STATE");
        for (Team team : report.teams()) {
            TeamUse use = report.uses().get(team.prefix());
            List<String> excesses = use.excesses(team);
            table.add(
                    excesses.isEmpty() ? Optional.empty() : Optional.of(Colour.YELLOW),
                    List.of(
                            team.prefix(),
                            team.owner(),
                            use.topics(),
                            use.partitions()
                                    + (team.maxPartitions().isPresent()
                                            ? " of " + team.maxPartitions().getAsInt()
                                            : ""),
                            bytesOf(team, use),
                            TopicTables.known(team.minReplicas().orElse(-1)),
                            excesses.isEmpty() ? "within limits" : String.join(", ", excesses)));
        }
        return table;
    }

    private static String bytesOf(Team team, TeamUse use) {
        if (team.maxBytes().isPresent()) {
            return Words.size(use.bytes()) + " of " + Words.size(team.maxBytes().getAsLong());
        }
        return use.unboundedTopics() > 0 ? "unbounded" : Words.size(use.bytes());
    }

    public static List<String> notesOn(TeamReport report) {
        if (!report.isComplete()) {
            return List.of("Note: a team is shown only if you may describe its prefix and all its topics.");
        }
        return report.teams().isEmpty()
                ? List.of("There are no teams. 'ottla apply' adds them, from a KafkaTeam.")
                : List.of();
    }
}
