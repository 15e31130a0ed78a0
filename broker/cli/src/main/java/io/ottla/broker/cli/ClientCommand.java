package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.PropertiesFile;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import io.ottla.broker.text.option.profile.ClusterOptions;
import io.ottla.broker.text.option.profile.Profile;
import io.ottla.broker.text.option.profile.Profiles;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The common parts of the commands that ask a running cluster. */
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

    /** Of several profiles, the last counts. */
    private static final Option<List<String>> PROFILE = Option.text(
                    "--profile", "NAME", "Takes the address and the login from this profile.")
            .repeated();

    static final Option<Boolean> DRY_RUN =
            Option.flag("--dry-run", "Shows the change and its harms, and changes nothing.");

    private static final Set<String> READING_STEPS = Set.of("list", "describe", "status", "validate");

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

    /** Adds the address and the settings of the profile, if the command has one. */
    @Override
    Arguments completed(Arguments parsed) {
        Optional<String> named = parsed.all(PROFILE).reversed().stream().findFirst();
        Optional<Profile> chosen =
                Profiles.ofUser().choose(new ClusterOptions(named, parsed.has(SERVERS), parsed.has(COMMAND_CONFIG)));
        if (chosen.isEmpty()) {
            return parsed;
        }
        Profile profile = chosen.get();
        if (mayChangeCluster(parsed)) {
            err.println("ottla: " + profile.notice());
        }
        Stream<String> options = Stream.concat(
                Stream.of(SERVERS + "=" + profile.bootstrapServer()),
                profile.commandConfig().map(file -> COMMAND_CONFIG + "=" + file).stream());
        return parsed.plus(new Usage().with(SERVERS, COMMAND_CONFIG).parse(options.toArray(String[]::new)));
    }

    /** A command that may change something names its profile first, so that the user notices a wrong cluster. */
    boolean mayChangeCluster(Arguments parsed) {
        return !READING_STEPS.contains(parsed.step()) && !parsed.has(DRY_RUN);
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
