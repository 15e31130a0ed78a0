package io.ottla.broker.cli;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.cli.init.EmptyData;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Listener;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.console.ConsoleKeys;
import io.ottla.broker.monitoring.prometheus.MetricsEndpoint;
import io.ottla.broker.text.Distribution;
import io.ottla.broker.text.json.JsonObject;
import io.ottla.storage.dirs.DataFolderException;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the commands of the program. {@link Main} does everything that affects the whole process, such as handling
 * signals.
 */
final class Program {

    /** Starts a broker. */
    interface Starter {
        Running start(NodeConfig settings);
    }

    /** A running broker, or a running controller without a broker. */
    interface Running extends AutoCloseable {

        /** The addresses for clients. A controller without a broker has none. */
        List<Endpoint> endpoints();

        /** The address of the console, if it is on. */
        default Optional<Endpoint> console() {
            return Optional.empty();
        }

        default Optional<String> schemaRegistryUrl() {
            return Optional.empty();
        }

        default Optional<Endpoint> testControl() {
            return Optional.empty();
        }

        default Optional<Endpoint> metrics() {
            return Optional.empty();
        }

        @Override
        void close();
    }

    /** The result of a command: a broker that runs, or an exit code. */
    sealed interface Outcome {
        record Serving(Running broker) implements Outcome {}

        record Done(int exitCode) implements Outcome {}
    }

    private final Starter starter;
    private final Map<String, String> environment;
    private final PrintStream out;
    private final PrintStream err;

    /** @param environment the environment variables of the process */
    Program(Starter starter, Map<String, String> environment, PrintStream out, PrintStream err) {
        this.starter = starter;
        this.environment = environment;
        this.out = out;
        this.err = err;
    }

    /** @param since when the process was started */
    Outcome run(Instant since, String... args) {
        CommandLineModel.Request request = PlainStart.parse(args).orElseGet(() -> new CommandLineModel().parse(args));
        if (request instanceof CommandLineModel.Request.Start start) {
            return start(start, since);
        }
        if (request instanceof CommandLineModel.Request.Wrong wrong) {
            err.println("ottla: " + wrong.why());
            return new Outcome.Done(ExitCode.WRONG_USE);
        }
        out.print(
                request instanceof CommandLineModel.Request.Help help
                        ? help.text()
                        : Version.withJava() + System.lineSeparator());
        return new Outcome.Done(ExitCode.OK);
    }

    private Outcome start(CommandLineModel.Request.Start request, Instant since) {
        StartOptions options = request.options();
        NodeConfig settings;
        List<String> warnings = new ArrayList<>();
        try {
            settings = options.settingsOfNode(environment, warnings);
        } catch (SettingsException e) {
            err.println("ottla: " + e.getMessage());
            return new Outcome.Done(ExitCode.WRONG_USE);
        }
        Logger log = LoggerFactory.getLogger(Program.class);
        for (String warning : warnings) {
            log.warn(warning);
        }
        try {
            settings.storage().logDirs().forEach(FolderKinds::checkForBroker);
            EmptyData.moveIfNeeded(
                    Path.of("").toAbsolutePath(), settings.storage().metadataLogDir());
            Running broker = starter.start(settings);
            PrintStream text = request.isJson() ? err : out;
            text.println(readyLine(broker, settings, since));
            if (options.environment().isPresent()) {
                text.println(inKafkasWords(settings.node().nodeId()));
            }
            if (request.isJson()) {
                out.println(readyJson(broker, settings));
            }
            out.flush();
            return new Outcome.Serving(broker);
        } catch (DataFolderException | IOException | RuntimeException e) {
            log.debug("the start failed", e);
            String hint = e instanceof BrokerStartException || e instanceof DataFolderException
                    ? ""
                    : " (set OTTLA_LOG_LEVEL=DEBUG for details)";
            err.println("ottla: cannot start: " + reason(e) + hint);
            return new Outcome.Done(ExitCode.FAILED);
        }
    }

    private static String readyLine(Running broker, NodeConfig settings, Instant since) {
        String place = broker.endpoints().isEmpty()
                ? "as controller " + settings.node().nodeId()
                : "at " + broker.endpoints().stream().map(Endpoint::toString).collect(Collectors.joining(", "));
        String data = settings.storage().logDirs().stream().map(Path::toString).collect(Collectors.joining(", "));
        // Only a checkout builds. An installation need not load that class.
        Duration building =
                System.getProperty(Distribution.CHECKOUT) == null ? Duration.ZERO : Distribution.buildTime();
        long tookMs = Duration.between(since, Instant.now()).minus(building).toMillis();
        String console = broker.console().isPresent() ? ", console at " + consoleAddress(broker, settings) : "";
        String registry = broker.schemaRegistryUrl().isPresent()
                ? ", schema registry at " + broker.schemaRegistryUrl().get()
                : "";
        return "Ottla " + Version.text() + " ready " + place + console + registry + reach(settings) + ", data in "
                + data + ", in " + tookMs + " ms";
    }

    /** The advertised address may be {@code localhost}, although other machines can connect. */
    private static String reach(NodeConfig settings) {
        for (Listener listener : settings.network().listeners()) {
            if (listener.host().isEmpty()) {
                return ", listening on all interfaces";
            }
        }
        return "";
    }

    /**
     * The words by which Kafka's releases log that a broker serves. Testcontainers and other scripts that start Kafka's
     * container images wait for one of them.
     */
    private static String inKafkasWords(int nodeId) {
        return "The broker serves. Transitioning from RECOVERY to RUNNING" + System.lineSeparator()
                + "For scripts that wait for Kafka: [KafkaServer id=" + nodeId
                + "] started (kafka.server.KafkaServer), [KafkaRaftServer nodeId=" + nodeId + "] Kafka Server started";
    }

    private static JsonObject readyJson(Running broker, NodeConfig settings) {
        return new JsonObject()
                .put("node", settings.node().nodeId())
                .putTexts(
                        "addresses",
                        broker.endpoints().stream().map(Endpoint::toString).toList())
                .put("console", broker.console().isPresent() ? consoleAddress(broker, settings) : null)
                .put("schemaRegistryUrl", broker.schemaRegistryUrl().orElse(null))
                .put(
                        "testControl",
                        broker.testControl().map(at -> "http://" + at).orElse(null))
                .put(
                        "metrics",
                        broker.metrics()
                                .map(at -> "http://" + at + MetricsEndpoint.PATH)
                                .orElse(null))
                .put("process", ProcessHandle.current().pid());
    }

    private static String consoleAddress(Running broker, NodeConfig settings) {
        return (isConsoleEncrypted(settings) ? "https://" : "http://")
                + broker.console().orElseThrow();
    }

    private static boolean isConsoleEncrypted(NodeConfig settings) {
        return ConsoleKeys.address(settings).isPresent()
                && ConsoleKeys.source(settings).securityProtocol().encrypted();
    }

    static String reason(Throwable e) {
        String message = e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
        return message.lines().findFirst().orElse(message);
    }
}
