package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.cli.listing.AccessListing;
import io.ottla.broker.observe.status.Kind;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Topics;
import io.ottla.option.Arguments;
import io.ottla.option.Option;
import io.ottla.option.Usage;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Prints the names of a cluster's topics, groups, users or brokers, of the findings, or of a command's steps, for the completion in shells. It is no command for users. */
final class NamesProgram extends ClientCommand {
    /** The user's shell waits meanwhile. */
    private static final int ANSWER_TIMEOUT_MS = 3_000;

    private static final Option<Things> KIND =
            Option.argument("KIND", Things.class, "").required();
    private static final Option<String> COMMAND = Option.argument("COMMAND", String.class, "");

    private enum Things {
        TOPICS,
        GROUPS,
        USERS,
        BROKERS,
        FINDINGS,
        STEPS
    }

    NamesProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    Usage usage(String name) {
        return client().with(KIND, COMMAND).parser(parser -> parser.caseInsensitiveEnumValuesAllowed(true));
    }

    @Override
    int execute(Arguments parsed) throws IOException {
        if (parsed.get(KIND) == Things.STEPS) {
            String name = parsed.valueOr(COMMAND, "");
            Commands.named(name, out, err)
                    .ifPresent(command -> command.usage(name).steps().keySet().forEach(this::say));
            return ExitCode.OK;
        }
        try (var client = new CommandClient(new Connector(security(parsed), ANSWER_TIMEOUT_MS), addresses(parsed))) {
            List<String> names = switch (parsed.get(KIND)) {
                case TOPICS ->
                    Topics.all(client).topics().stream()
                            .map(MetadataResponseTopic::name)
                            .toList();
                case GROUPS -> groups(client);
                case USERS ->
                    AccessListing.users(client).stream()
                            .map(AccessListing.User::name)
                            .toList();
                case BROKERS ->
                    Topics.none(client).brokers().stream()
                            .map(broker -> Integer.toString(broker.nodeId()))
                            .toList();
                case FINDINGS -> Stream.of(Kind.values()).map(Kind::id).toList();
                case STEPS -> List.of();
            };
            // A name with a control code cannot be typed, and with "?" in its place it would be another name.
            names.stream()
                    .filter(name -> name.equals(Output.printable(name)))
                    .sorted()
                    .forEach(this::say);
        }
        return ExitCode.OK;
    }

    private List<String> groups(CommandClient client) throws IOException {
        List<String> names = new ArrayList<>();
        for (var broker : Topics.none(client).brokers()) {
            try {
                Groups.list(client.impatient(), broker.nodeId()).value().forEach(group -> names.add(group.id()));
            } catch (IOException e) {
                complain("the groups of broker " + broker.nodeId() + " are left out: " + e.getMessage());
            }
        }
        return names;
    }
}
