package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.listing.TeamTable;
import io.ottla.broker.cli.manage.TeamDeletion;
import io.ottla.broker.peer.client.ClientClock;
import io.ottla.broker.peer.client.TeamReport;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;

/** The commands {@code ottla teams list} and {@code delete}. {@code ottla apply} adds and changes teams. */
final class TeamsProgram extends ShortForm {
    private static final Option<List<String>> PREFIX = Option.words("PREFIX", "The prefix of the team's topics.");

    TeamsProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    Usage usage(String name) {
        return steps("Shows the limits of teams and their use. 'ottla apply' sets the limits.")
                .step("list", client("Lists the teams that you may see, with their limits and their use."))
                .step(
                        "delete",
                        client("Removes the limits and the owner of a prefix. The topics stay.")
                                .with(PREFIX, DRY_RUN));
    }

    @Override
    int execute(Arguments parsed) throws IOException, InterruptedException {
        if (parsed.step().equals("list")) {
            return list(parsed);
        }
        if (parsed.words().size() != 1) {
            throw parsed.wrongUse("name exactly one prefix");
        }
        return change(
                parsed,
                (client, outcome) -> new TeamDeletion(client, ClientClock.REAL, outcome)
                        .run(parsed.words().getFirst()));
    }

    private int list(Arguments parsed) throws IOException {
        try (CommandClient client = connect(parsed)) {
            TeamReport report = TeamReport.require(client, TeamReport.Detail.USE);
            if (!report.teams().isEmpty()) {
                output.table(TeamTable.of(report));
            }
            output.text(TeamTable.notesOn(report));
            output.json(report::toJson);
        }
        return ExitCode.OK;
    }
}
