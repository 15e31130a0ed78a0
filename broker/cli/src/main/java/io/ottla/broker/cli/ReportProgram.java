package io.ottla.broker.cli;

import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.cli.connect.Connector;
import io.ottla.broker.cli.connect.Surveyor;
import io.ottla.broker.cli.report.Archive;
import io.ottla.broker.cli.report.Censor;
import io.ottla.broker.cli.report.ClusterParts;
import io.ottla.broker.cli.report.LocalParts;
import io.ottla.broker.cli.report.NodeAddresses;
import io.ottla.broker.config.ClientSecurity;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.GivenKeys;
import io.ottla.broker.config.PropertiesFile;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.status.print.CommandLines;
import io.ottla.broker.status.print.StatusJson;
import io.ottla.broker.status.print.StatusText;
import io.ottla.broker.status.rule.Status;
import io.ottla.broker.status.survey.Survey;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.stream.Collectors;

/** The command {@code ottla report}: writes one archive for a bug report, with all that can be had. */
final class ReportProgram extends ClientCommand {
    private static final Option<Path> OUTPUT =
            Option.path("--output", "FILE", "The new zip file; by default ottla-report-TIME.zip.");
    private static final Option<Path> CONFIG =
            Option.path("--config", "FILE", "The server.properties of the node on this machine.");
    private static final Option<Path> LOG =
            Option.path("--log", "FILE", "Its log, or the folder with it; /dev/stdin reads a pipe.");
    private static final Option<List<Endpoint>> METRICS = Option.of(
                    "--metrics",
                    "HOST:PORT",
                    CommandLineModel::endpoint,
                    "Metrics endpoints, separated by commas; by default this node's.")
            .commaSeparated();
    private static final int ANSWER_TIMEOUT_MS = 10_000;

    private final LocalParts local;

    ReportProgram(PrintStream out, PrintStream err) {
        this(LocalParts.ofThisProcess(), out, err);
    }

    ReportProgram(LocalParts local, PrintStream out, PrintStream err) {
        super(out, err);
        this.local = local;
    }

    @Override
    Usage usage(String name) {
        return client(
                        "Writes an archive for a bug report: status, settings, versions, metrics and this node's log.",
                        "Leaves out secrets and records, and sends nothing. Also works while the cluster is down.")
                .exitCodes("0 written, even if parts are missing, 1 not written, 2 wrong option")
                .with(OUTPUT, CONFIG, LOG, METRICS);
    }

    @Override
    boolean mayChangeCluster(Arguments parsed) {
        return false;
    }

    @Override
    int execute(Arguments parsed) throws IOException, InterruptedException {
        Instant now = Instant.now();
        String time = DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss").format(now.atOffset(ZoneOffset.UTC));
        Path file = parsed.value(OUTPUT).orElse(Path.of("ottla-report-" + time + ".zip"));
        if (file.toString().equals("-")) {
            throw new SettingsException(OUTPUT + " needs the name of a file");
        }
        Censor censor = new Censor();
        List<String> missing;
        try (Archive archive = Archive.create(file, censor)) {
            archive.add("versions.txt", () -> versions(now));
            Optional<ClientSecurity> security =
                    archive.attempt("all about the cluster", () -> security(parsed, censor));
            Map<String, String> settings = local.addSettings(archive, parsed.value(CONFIG), censor);
            local.addMetrics(archive, parsed.all(METRICS), settings);
            local.addLog(archive, parsed.value(LOG), censor);
            if (security.isPresent()) {
                List<PeerAddress> own = new NodeAddresses(settings).of(security.get());
                boolean isOwn = !own.isEmpty() && !parsed.has(SERVERS);
                addCluster(archive, isOwn ? own : addresses(parsed), security.get(), censor);
            }
            missing = archive.missing();
        }
        output.text(missing.stream().map(line -> "missing " + line).toList());
        say("Wrote " + file + ". It names hosts, topics, groups and users: read it before you send it.");
        output.json(() -> new JsonObject().put("file", file.toString()).putTexts("missing", missing));
        return ExitCode.OK;
    }

    /** The node's log may have the secrets of the user's login too. */
    private static ClientSecurity security(Arguments parsed, Censor censor) {
        Optional<Path> file = parsed.value(COMMAND_CONFIG);
        if (file.isEmpty()) {
            return ClientSecurity.NONE;
        }
        GivenKeys keys = PropertiesFile.read(file.get());
        censor.learn(keys.values());
        return ClientSecurity.of(keys, file.get());
    }

    /** The status is censored, since it quotes the brokers, and they quote their stores and plug-ins. */
    private void addCluster(Archive archive, List<PeerAddress> addresses, ClientSecurity security, Censor censor)
            throws IOException, InterruptedException {
        String servers = addresses.stream().map(PeerAddress::toString).collect(Collectors.joining(","));
        say("Asking the cluster at " + servers + ".");
        Surveyor surveyor = new Surveyor(security, addresses);
        Optional<Status> status = archive.attempt(
                "status", () -> Status.of(surveyor.survey(Survey.Purpose.STATUS).withoutKeys()));
        if (status.isPresent()) {
            CommandLines commands = new CommandLines(List.of(SERVERS.toString(), servers));
            archive.add(
                    "status.txt",
                    () -> new StatusText(commands)
                            .lines(status.get()).stream().map(censor::apply).toList());
            archive.add("status.json", () -> List.of(censor.apply(new StatusJson(commands).of(status.get()))));
        }
        try (var client = new CommandClient(new Connector(security, ANSWER_TIMEOUT_MS), addresses)) {
            new ClusterParts(client, client.impatient()).addTo(archive);
        }
    }

    /** The time zone is that of the log's times. */
    private static List<String> versions(Instant now) {
        return List.of(
                "Written at " + now + ", in the time zone "
                        + TimeZone.getDefault().getID(),
                "Ottla " + Version.text(),
                "Java " + Runtime.version() + " of " + System.getProperty("java.vendor"),
                System.getProperty("os.name") + " " + System.getProperty("os.version") + " on "
                        + System.getProperty("os.arch") + " with "
                        + Runtime.getRuntime().availableProcessors() + " cores");
    }
}
