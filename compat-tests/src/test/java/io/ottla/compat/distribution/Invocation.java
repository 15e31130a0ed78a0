package io.ottla.compat.distribution;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ReferenceTool;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * One call of a command line tool. Both {@code bin/ottla} and Kafka's own class can run it.
 *
 * @param options its arguments, without the server's address
 * @param input the text for its standard input
 */
record Invocation(String tool, List<String> options, String input) {
    private static final Duration AT_MOST = Duration.ofMinutes(3);
    private static final Map<String, String> CLASSES = Map.of(
            "topics", "TopicCommand",
            "produce", "ConsoleProducer",
            "consume", "consumer.ConsoleConsumer",
            "groups", "consumer.group.ConsumerGroupCommand",
            "configs", "ConfigCommand",
            "kafka-topics", "TopicCommand",
            "kafka-consumer-groups", "consumer.group.ConsumerGroupCommand");

    private static final Pattern GUARDED = Pattern.compile("--(alter|delete|delete-offsets|execute)");
    private static final Map<String, String> LONG_NAMES =
            Map.of("topics", "kafka-topics", "groups", "kafka-consumer-groups", "configs", "kafka-configs");

    /** Lines that are not compared: blank lines, and what a logging library writes in its own format. */
    private static final Pattern LOGGED =
            Pattern.compile("(WARN|ERROR|\\d{4}-\\d\\d-\\d\\d |\\s+at |\\s+\\.\\.\\. |Caused by: | \\(org).*|\\s*");

    /** The exception of a wrong option or setting. Ottla prints its message after "ottla: ", without the stack trace. */
    private static final Pattern MISTAKE = Pattern.compile("(?m)^(\\S+ \\S+ ERROR )?"
            + "(joptsimple\\.\\w+Exception|org\\.apache\\.kafka\\.common\\.config\\.ConfigException): ");

    /** Ids that are different for each broker. */
    private static final Pattern ID =
            Pattern.compile("(?<![\\w-])([\\w-]{22}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})(?![\\w-])");

    /**
     * The result of a call, for comparison with the other tool. Log lines are left out. {@code ID} replaces each id.
     * {@code SERVER} replaces the server's address.
     *
     * @param output the lines of the standard output
     * @param errors the lines of the standard error
     */
    record Seen(int exitCode, List<String> output, List<String> errors) {}

    /** Parses a line such as {@code produce --topic plain < one\ntwo\n}, where the input follows the {@code <}. */
    static Invocation parse(String line) {
        String[] parts = line.split(" < ", 2);
        List<String> words = List.of(parts[0].split(" "));
        return new Invocation(
                words.getFirst(),
                words.subList(1, words.size()),
                parts.length == 1 ? "" : parts[1].replace("\\n", "\n"));
    }

    /** Runs a tool with a long name by a link of that name. Like Kafka's script, a link has no default address. */
    Seen byOttla(String server, Path folder) throws IOException {
        Path launcher = Installation.ottlaHome().resolve("bin/ottla");
        List<String> command =
                new ArrayList<>(List.of("env", "-u", "OTTLA_PROFILE", "XDG_CONFIG_HOME=" + folder, "sh"));
        if (tool.startsWith("kafka-")) {
            Files.deleteIfExists(folder.resolve(tool));
            command.add(Files.createSymbolicLink(folder.resolve(tool), launcher).toString());
        } else {
            // By a short name, Ottla's guard would speak before the tool.
            boolean isGuarded = options.stream().anyMatch(GUARDED.asMatchPredicate());
            command.addAll(List.of(launcher.toString(), isGuarded ? LONG_NAMES.get(tool) : tool));
        }
        command.addAll(arguments(server));
        return seen(ToolProcess.run(command, inputFile(folder), AT_MOST), server);
    }

    Seen byKafka(String server, Path folder) throws IOException {
        String mainClass = "org.apache.kafka.tools." + CLASSES.get(tool);
        ToolResult result = ReferenceTool.run(mainClass, arguments(server), inputFile(folder));
        String errors = MISTAKE.matcher(result.errors()).replaceAll("ottla: ");
        return new Seen(result.exitCode(), alike(result.text(), server), alike(errors, server));
    }

    /**
     * Adds the server's address, but not to tools whose name begins with {@code kafka-}. With these tools, the tests
     * try calls without an address.
     */
    private List<String> arguments(String server) {
        List<String> arguments = new ArrayList<>(options);
        if (!tool.startsWith("kafka-")) {
            arguments.addAll(List.of("--bootstrap-server", server));
        }
        return arguments;
    }

    private Path inputFile(Path folder) throws IOException {
        return Files.writeString(folder.resolve("input"), input);
    }

    private static Seen seen(ToolResult result, String server) {
        return new Seen(result.exitCode(), alike(result.text(), server), alike(result.errors(), server));
    }

    private static List<String> alike(String text, String server) {
        return ID.matcher(text.replace(server, "SERVER"))
                .replaceAll("ID")
                .lines()
                .filter(line -> !LOGGED.matcher(line).matches())
                .toList();
    }
}
