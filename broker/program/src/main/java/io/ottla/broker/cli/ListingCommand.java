package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.storage.json.JsonObject;
import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** The frame of {@code topics --json} and {@code groups --json}. Without that option, the launcher runs Kafka's tools. */
abstract class ListingCommand extends ClientCommand {
    private static final String LIST = "--list";
    private static final String DESCRIBE = "--describe";

    ListingCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    /** The options that choose among the topics or groups. */
    abstract List<OptionSpec> choices();

    abstract JsonObject result(ParseResult parsed, BrokerCalls brokers, boolean describes)
            throws IOException, InterruptedException;

    @Override
    final CommandSpec spec(String name) {
        CommandSpec command = CommandSpec.create();
        command.usageMessage()
                .description("Lists or describes " + name + " as JSON. For all else, leave out --json.")
                .footer("%nExit codes: 0 success, 1 refused or failed, 2 wrong option or setting.");
        // As in Kafka's tools, a name may begin with "@".
        command.parser().expandAtFiles(false).unmatchedArgumentsAllowed(true);
        addOptions(command);
        command.addOption(output.jsonOption());
        command.addOption(flag(LIST, "Lists the " + name + "."));
        command.addOption(flag(DESCRIBE, "Adds their details."));
        choices().forEach(command::addOption);
        return command;
    }

    static OptionSpec flag(String name, String description) {
        return OptionSpec.builder(name).description(description).build();
    }

    @Override
    final int execute(ParseResult parsed) throws IOException, InterruptedException {
        boolean describes = parsed.hasMatchedOption(DESCRIBE);
        if (describes == parsed.hasMatchedOption(LIST) || !parsed.unmatched().isEmpty()) {
            String choices = choices().stream().map(OptionSpec::longestName).collect(Collectors.joining(" and "));
            throw new SettingsException(
                    "--json needs either --list or --describe, and of the tool's other options takes only " + choices);
        }
        try (CommandClient client = connect(parsed)) {
            out.println(result(parsed, client, describes));
        }
        return ExitCode.OK;
    }
}
