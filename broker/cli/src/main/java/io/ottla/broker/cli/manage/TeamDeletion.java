package io.ottla.broker.cli.manage;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.Configs;
import io.ottla.broker.peer.client.TeamReport;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.team.Team;
import java.io.IOException;
import java.util.List;

/** Removes a team, so that its topics count for the next shorter prefix, or for none. */
public record TeamDeletion(CommandClient client, ClientClock clock, Outcome outcome) {
    public void run(String prefix) throws IOException, InterruptedException {
        TeamReport report = TeamReport.require(client, TeamReport.Detail.LIMITS);
        Team team = report.owners().byPrefix().get(prefix);
        if (team == null) {
            throw new IOException(
                    "you see no team with the prefix '" + prefix + "'; 'ottla teams list' shows the teams");
        }
        String subject = "the team with the prefix '" + prefix + "'";
        Confirmation confirmation = new Confirmation(client, clock, outcome);
        var removal = List.of(Configs.Edit.DELETE.of(team.key(), null));
        Configs.change(client, ConfigResource.CLUSTER_DEFAULT, removal, outcome.isDryRun())
                .orThrow(refusal -> "cannot delete " + subject + ": "
                        + (refusal.isForbidden() ? "you lack AlterConfigs on the cluster" : refusal.reason()));
        outcome.done(
                "delete-team",
                prefix,
                (outcome.isDryRun() ? "Would delete " : "Deleted ") + subject + ". Its topics stay.");
        if (!outcome.isDryRun()) {
            confirmation.await(
                    "the deletion",
                    (broker, _) -> TeamReport.ask(broker, TeamReport.Detail.LIMITS)
                            .filter(shown -> shown.teams().contains(team))
                            .isEmpty());
        }
    }
}
