package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.peer.PeerAddress;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** The common parts of the commands that ask a running cluster. */
abstract class ClientCommand extends Command {
    private static final String SERVERS = "--bootstrap-server";
    private static final String COMMAND_CONFIG = "--command-config";

    ClientCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    static void addOptions(CommandSpec command) {
        command.usageMessage().abbreviateSynopsis(true);
        command.addOption(CommandLineModel.option(
                        SERVERS, "HOST:PORT", "Brokers of the cluster, separated by commas. Required.")
                .required(true)
                .type(List.class)
                .auxiliaryTypes(Endpoint.class)
                .splitRegex(",")
                .converters(text -> CommandLineModel.endpoint(text.strip().replaceFirst("^\\w+://", "")))
                .build());
        command.addOption(CommandLineModel.option(
                        COMMAND_CONFIG, "FILE", "A client's settings for TLS and the login, as for Kafka's tools.")
                .type(Path.class)
                .build());
    }

    static ClientSecurity security(ParseResult parsed) {
        return CommandLineModel.value(parsed, COMMAND_CONFIG, Path.class)
                .map(ClientSecurity::read)
                .orElse(ClientSecurity.NONE);
    }

    static List<PeerAddress> addresses(ParseResult parsed) {
        List<Endpoint> servers = parsed.matchedOption(SERVERS).getValue();
        return servers.stream()
                .map(each -> new PeerAddress(each.host(), each.port()))
                .toList();
    }

    static CommandClient connect(ParseResult parsed) {
        return new CommandClient(new Connector(security(parsed)), addresses(parsed));
    }

    final void say(String line) {
        out.println(printable(line));
    }

    @Override
    final void complain(String message) {
        super.complain(printable(message));
    }

    /** Keeps the cluster's texts from controlling the terminal. */
    private static String printable(String line) {
        return line.replaceAll("\\p{Cc}", "?");
    }
}
