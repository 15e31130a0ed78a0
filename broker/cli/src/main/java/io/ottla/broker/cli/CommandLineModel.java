package io.ottla.broker.cli;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.Secrets;
import io.ottla.broker.text.Typos;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.text.option.Usage;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** The options of {@code ottla start}, their parser, and the wording of wrong arguments for all commands. */
final class CommandLineModel {
    private static final Option<Path> CONFIG = Option.path(
            "--config", "FILE", "A server.properties with Kafka's own keys. It changes only the keys that it names.");
    private static final Option<Path> ENVIRONMENT = Option.path(
            "--environment",
            "FILE",
            "Reads settings from environment variables, as Kafka's container images do: KAFKA_NUM_PARTITIONS=3, or"
                    + " CLUSTER_ID. The variables override --config. FILE is a fallback: if a variable or --config"
                    + " sets any key, at most the log directories and the listeners come from FILE.");
    private static final Option<Path> DATA = Option.path(
            "--data",
            "DIR",
            "The folder for all data. It is created if it is missing, and may already hold data, also that of Kafka.");
    private static final Option<Endpoint> LISTEN = Option.of(
            "--listen",
            "HOST:PORT",
            CommandLineModel::endpoint,
            "The address for clients. Port 0 takes any free port.");
    private static final Option<Integer> CONSOLE =
            ConsoleOption.of("Serves the web console at http://localhost:9405, or at this port.");
    private static final Option<Integer> SCHEMAS =
            SchemasOption.of("Serves a schema registry at http://localhost:8081, or at this port.");
    private static final Option<List<String>> SET = Option.text(
                    "--set",
                    "KEY=VALUE",
                    "One key of server.properties. May be given many times, and"
                            + " overrides the files, the variables and the other options.")
            .repeated();
    private static final Option<Boolean> JSON =
            Option.flag(Output.JSON, "Prints a JSON object once the broker is ready, and the log to standard error.");

    private final CommandLine commandLine;

    CommandLineModel() {
        CommandSpec root = new Usage("A broker that speaks the Apache Kafka protocol.")
                .footer(
                        "%nExit codes: 0 success, 1 failure, 2 wrong option or setting.",
                        "Run 'ottla start --help' for the options of a start.")
                .withHelp()
                .spec();
        root.addOption(OptionSpec.builder("-V", "--version")
                .versionHelp(true)
                .description("Print the version and exit.")
                .build());
        commandLine = new CommandLine(root.name("ottla").addSubcommand("start", start().spec()));
    }

    private static Usage start() {
        return new Usage(
                        "Starts a broker and runs it until it is told to stop (Ctrl-C, or SIGTERM).",
                        "Without options: one node at localhost:9092, with its data in the folder ./data.")
                .footer(
                        "%nExamples:",
                        "  ottla start",
                        "  ottla start --listen localhost:19092 --data /tmp/trial",
                        "  ottla start --config server.properties --set num.partitions=3")
                .with(CONFIG, ENVIRONMENT, DATA, LISTEN, CONSOLE, ConsoleOption.writes(), SCHEMAS, SET, JSON)
                .withHelp();
    }

    static Endpoint endpoint(String text) {
        return Endpoint.parse(text)
                .orElseThrow(() ->
                        new IllegalArgumentException("'" + text + "' is not HOST:PORT with a port from 0 to 65535"));
    }

    /** Returns what the arguments ask for, or what is wrong with them. */
    Request parse(String... args) {
        try {
            ParseResult root = commandLine.parseArgs(args);
            ParseResult last = root.hasSubcommand() ? root.subcommand() : root;
            if (last.isUsageHelpRequested()) {
                return new Request.Help(last.commandSpec().commandLine().getUsageMessage());
            }
            if (last.isVersionHelpRequested()) {
                return new Request.Version();
            }
            return last == root
                    ? new Request.Wrong("no command was given; try 'ottla start', or see 'ottla --help'")
                    : start(Usage.argumentsOf(last));
        } catch (ParameterException e) {
            String command = e.getCommandLine().getCommandSpec().qualifiedName();
            return new Request.Wrong(reason(e) + "; see '" + command + " --help'");
        }
    }

    private static Request start(Arguments parsed) {
        Map<String, String> set = keysAndValues(parsed, SET);
        if (set.keySet().stream().anyMatch(String::isBlank)) {
            return new Request.Wrong("--set needs a key, as in --set num.partitions=3; see 'ottla start --help'");
        }
        parsed.value(SCHEMAS).ifPresent(port -> SchemasOption.addTo(set, port));
        parsed.value(CONSOLE).ifPresent(port -> ConsoleOption.addTo(set, port));
        if (parsed.has(ConsoleOption.writes())) {
            ConsoleOption.allowWrites(set);
        }
        return new Request.Start(
                new StartOptions(
                        parsed.value(CONFIG), parsed.value(ENVIRONMENT), parsed.value(DATA), parsed.value(LISTEN), set),
                parsed.has(JSON));
    }

    /** Splits the values of an option that is a list of texts. Picocli's own maps print a value with a single quote. */
    static Map<String, String> keysAndValues(Arguments parsed, Option<List<String>> option) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String pair : parsed.all(option)) {
            int equals = pair.indexOf('=');
            if (equals < 0) {
                throw parsed.wrongUse(
                        "Value for option '" + option + "' (KEY=VALUE) should be in KEY=VALUE format but was "
                                + (Secrets.mayHave(pair) ? Secrets.HIDDEN : pair));
            }
            pairs.put(pair.substring(0, equals), pair.substring(equals + 1));
        }
        return pairs;
    }

    /** Says what is wrong with the arguments. All arguments from the name of a secret on may be parts of it. */
    static String reason(ParameterException e) {
        String reason = withArguments(e);
        ParseResult parsed = e.getCommandLine().getParseResult();
        boolean isSecret = false;
        for (String argument : parsed == null ? List.<String>of() : parsed.originalArgs()) {
            isSecret |= Secrets.mayHave(argument);
            if (isSecret && !argument.matches("--[a-z-]+")) {
                reason = reason.replace("'" + argument + "'", "'" + Secrets.HIDDEN + "'");
            }
        }
        return Secrets.hiddenIn(reason) + optionMeant(e);
    }

    private static String optionMeant(ParameterException e) {
        if (e instanceof UnmatchedArgumentException unmatched && unmatched.isUnknownOption()) {
            return Typos.suggestion(
                    unmatched.getUnmatched().getFirst().replaceFirst("(?s)=.*", ""),
                    e.getCommandLine().getCommandSpec().options().stream().map(OptionSpec::longestName));
        }
        return "";
    }

    private static String withArguments(ParameterException e) {
        if (e instanceof UnmatchedArgumentException unmatched && !unmatched.isUnknownOption()) {
            String argument = unmatched.getUnmatched().getFirst();
            // Kafka's own script takes the file without an option.
            List<String> withOption = e.getCommandLine().getCommandSpec().options().stream()
                    .map(OptionSpec::longestName)
                    .filter(name -> name.endsWith("-config"))
                    .map(name -> name + " " + argument)
                    .toList();
            return "unexpected argument '" + argument + "'"
                    + (argument.endsWith(".properties") && !withOption.isEmpty()
                            ? "; for a file, write " + String.join(" or ", withOption)
                            : "");
        }
        String message = e.getMessage().lines().findFirst().orElse("wrong arguments");
        // Some of picocli's messages say "option" twice.
        return message.replace("option option", "option");
    }

    /** The task that the arguments give to the program. */
    sealed interface Request {

        record Start(StartOptions options, boolean isJson) implements Request {
            Start(StartOptions options) {
                this(options, false);
            }
        }

        record Help(String text) implements Request {}

        record Version() implements Request {}

        record Wrong(String why) implements Request {}
    }
}
