package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.cli.listing.AccessListing;
import io.ottla.broker.peer.client.Groups;
import io.ottla.broker.peer.client.Topics;
import io.ottla.broker.status.Kind;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.wire.message.MetadataResponse.MetadataResponseTopic;
import java.io.IOException;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Prints the names of a cluster's topics, groups, users or brokers, of the findings, or of a command's steps, for the
 * completion in shells. For {@code ottla check}, it prints the addresses of a profile. It is no command for users.
 */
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
        ADDRESSES,
        FINDINGS,
        STEPS
    }

    private interface Question {
        Stream<String> ask(CommandClient client) throws IOException;
    }

    NamesProgram(PrintStream out, PrintStream err) {
        super(out, err);
    }

    @Override
    Usage usage(String name) {
        return client().with(KIND, COMMAND).parser(parser -> parser.caseInsensitiveEnumValuesAllowed(true));
    }

    @Override
    boolean mayChangeCluster(Arguments parsed) {
        return false;
    }

    @Override
    int execute(Arguments parsed) throws IOException {
        switch (parsed.get(KIND)) {
            case STEPS -> {
                String name = parsed.valueOr(COMMAND, "");
                Commands.named(name, out, err)
                        .ifPresent(
                                command -> command.usage(name).steps().keySet().forEach(this::say));
            }
            case ADDRESSES -> parsed.all(SERVERS).forEach(server -> say(server.toString()));
            case FINDINGS -> Stream.of(Kind.values()).map(Kind::id).sorted().forEach(this::say);
            case TOPICS ->
                sayNames(parsed, client -> Topics.all(client).topics().stream().map(MetadataResponseTopic::name));
            case GROUPS -> sayNames(parsed, client -> groups(client).stream());
            case USERS ->
                sayNames(parsed, client -> AccessListing.users(client).stream().map(AccessListing.User::name));
            case BROKERS ->
                sayNames(
                        parsed,
                        client -> Topics.none(client).brokers().stream()
                                .map(broker -> Integer.toString(broker.nodeId())));
        }
        return ExitCode.OK;
    }

    private void sayNames(Arguments parsed, Question question) throws IOException {
        try (var client = new CommandClient(new Connector(security(parsed), ANSWER_TIMEOUT_MS), addresses(parsed))) {
            // A name with a control code cannot be typed, and with "?" in its place it would be another name.
            question.ask(client)
                    .filter(name -> name.equals(Output.printable(name)))
                    .sorted()
                    .forEach(this::say);
        }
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
