package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Collectors;

/** The frame of {@code topics --json} and {@code groups --json}. Without that option, the launcher runs Kafka's tools. */
abstract class ListingCommand extends ClientCommand {
    private static final Option<Boolean> LIST = Option.flag("--list", "");
    private static final Option<Boolean> DESCRIBE = Option.flag("--describe", "Adds their details.");

    ListingCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    /** The options that choose among the topics or groups. */
    abstract List<Option<?>> choices();

    abstract JsonObject result(Arguments parsed, BrokerCalls brokers, boolean describes)
            throws IOException, InterruptedException;

    @Override
    final Usage usage(String name) {
        return client("Lists or describes " + name + " as JSON. For all else, leave out --json.")
                // As in Kafka's tools, a name may begin with "@".
                .parser(parser -> parser.expandAtFiles(false).unmatchedArgumentsAllowed(true))
                .with(LIST.describedAs("Lists the " + name + "."), DESCRIBE)
                .with(choices());
    }

    @Override
    boolean mayChangeCluster(Arguments parsed) {
        return false;
    }

    @Override
    final int execute(Arguments parsed) throws IOException, InterruptedException {
        boolean describes = parsed.has(DESCRIBE);
        if (describes == parsed.has(LIST) || !parsed.unmatched().isEmpty()) {
            String choices = choices().stream().map(Option::toString).collect(Collectors.joining(" and "));
            throw new SettingsException(
                    "--json needs either --list or --describe, and of the tool's other options takes only " + choices);
        }
        try (CommandClient client = connect(parsed)) {
            out.println(result(parsed, client, describes));
        }
        return ExitCode.OK;
    }
}
