package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.PropertiesFile;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.option.Arguments;
import io.ottla.option.Option;
import io.ottla.option.Usage;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The common parts of the commands that ask a running cluster. The launcher turns a profile into their options. */
abstract class ClientCommand extends Command {
    static final Option<List<Endpoint>> SERVERS = Option.of(
                    "--bootstrap-server",
                    "HOST:PORT",
                    ClientCommand::server,
                    "Brokers of the cluster, separated by commas. By default, those of the profile"
                            + " in use, or of --command-config, or else localhost:9092.")
            .commaSeparated();
    static final Option<Path> COMMAND_CONFIG =
            Option.path("--command-config", "FILE", "A client's settings for TLS and the login, as for Kafka's tools.");

    /** The launcher takes this option off the command line. It gets here only from a file of arguments. */
    private static final Option<String> PROFILE = Option.of(
            "--profile", "NAME", ClientCommand::refuseProfile, "Takes the address and the login from this profile.");

    private static final String SERVERS_KEY = "bootstrap.servers";
    private static final List<Endpoint> DEFAULT_SERVERS = List.of(new Endpoint("localhost", 9092));

    ClientCommand(PrintStream out, PrintStream err) {
        super(out, err);
    }

    /** Returns a usage with the options that lead to a cluster, and with the usual exit codes. */
    static Usage client(String... description) {
        return new Usage(description)
                .exitCodes("0 success, 1 refused or failed, 2 wrong option or setting")
                .layout(help -> help.abbreviateSynopsis(true))
                .with(SERVERS, COMMAND_CONFIG, PROFILE);
    }

    private static Endpoint server(String text) {
        return CommandLineModel.endpoint(text.strip().replaceFirst("^\\w+://", ""));
    }

    private static String refuseProfile(String name) {
        throw new IllegalArgumentException("it works only on the command line itself");
    }

    static ClientSecurity security(Arguments parsed) {
        return parsed.value(COMMAND_CONFIG).map(ClientSecurity::read).orElse(ClientSecurity.NONE);
    }

    static List<PeerAddress> addresses(Arguments parsed) {
        List<Endpoint> servers = parsed.value(SERVERS)
                .or(() -> parsed.value(COMMAND_CONFIG).flatMap(ClientCommand::serversIn))
                .orElse(DEFAULT_SERVERS);
        return servers.stream()
                .map(each -> new PeerAddress(each.host(), each.port()))
                .toList();
    }

    /** Leaves a pipe alone, since the login is read from it. */
    private static Optional<List<Endpoint>> serversIn(Path file) {
        String servers =
                Files.isRegularFile(file) ? PropertiesFile.read(file).values().getOrDefault(SERVERS_KEY, "") : "";
        try {
            return Optional.of(Stream.of(servers.split(",", -1))
                            .filter(text -> !text.isBlank())
                            .map(ClientCommand::server)
                            .toList())
                    .filter(all -> !all.isEmpty());
        } catch (IllegalArgumentException wrong) {
            throw new SettingsException(file + ": " + SERVERS_KEY + ": " + wrong.getMessage());
        }
    }

    /** The arguments that lead an advised command to this cluster. A command with an address ignores the profile. */
    static List<String> connection(Arguments parsed) {
        String servers = addresses(parsed).stream().map(PeerAddress::toString).collect(Collectors.joining(","));
        return parsed.value(COMMAND_CONFIG)
                .map(file -> List.of(SERVERS.toString(), servers, COMMAND_CONFIG.toString(), file.toString()))
                .orElse(List.of(SERVERS.toString(), servers));
    }

    static CommandClient connect(Arguments parsed) {
        return new CommandClient(new Connector(security(parsed)), addresses(parsed));
    }

    final void say(String line) {
        output.say(line);
    }
}
