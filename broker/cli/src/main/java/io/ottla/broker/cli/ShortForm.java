package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.manage.Outcome;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.terminal.Colour;
import io.ottla.broker.text.terminal.Highlight;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;

/** The frame of a command with a word for each everyday task, such as {@code ottla topics create}. */
abstract class ShortForm extends ClientCommand {
    private static final Option<Boolean> FORCE = Option.flag(Outcome.FORCE, "");
    private static final List<Highlight> NOTES = List.of(Highlight.of(Colour.YELLOW, "^Note:"));

    /** Makes a change. */
    interface Work {
        void on(CommandClient client, Outcome outcome) throws IOException, InterruptedException;
    }

    ShortForm(PrintStream out, PrintStream err) {
        super(out, err);
    }

    /** Returns the usage to which the steps are added. */
    static Usage steps(String description) {
        // A name may begin with "@".
        return new Usage(description).parser(parser -> parser.expandAtFiles(false));
    }

    static Usage step(String... description) {
        return client(description)
                .footer("%nWorks on Kafka, too. Exit codes: 0 success, 1 refused or failed, 2 wrong option.");
    }

    static Option<Boolean> force(String description) {
        return FORCE.describedAs(description);
    }

    /** Returns the one argument as a user's name. It may be written as a principal, such as {@code User:alice}. */
    static String user(Arguments parsed) {
        List<String> names = parsed.words();
        String name = names.size() == 1 ? names.getFirst().replaceFirst("(?i)^User:", "") : "";
        if (name.isBlank()) {
            // The message repeats no argument, since a second one may be a password.
            throw parsed.wrongUse("name exactly one user");
        }
        return name;
    }

    /** Prints what was changed, also if a later request has failed. */
    final int change(Arguments parsed, Work work) throws InterruptedException {
        Outcome outcome = new Outcome(parsed.has(FORCE), parsed.has(DRY_RUN));
        try (CommandClient client = connect(parsed)) {
            work.on(client, outcome);
        } catch (IOException e) {
            outcome.problem(String.valueOf(e.getMessage()));
        }
        outcome.table().ifPresent(output::table);
        output.text(
                outcome.changes().stream().map(Outcome.Done::text).toList(),
                outcome.isSuccess() ? List.of(Highlight.of(Colour.GREEN, "^\\w+")) : List.of());
        output.text(outcome.notes().stream().map("Note: "::concat).toList(), NOTES);
        outcome.problems().forEach(this::complain);
        output.json(outcome::toJson);
        return outcome.isSuccess() ? ExitCode.OK : ExitCode.FAILED;
    }
}
