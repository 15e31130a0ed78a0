package io.ottla.compat.tool;

import io.ottla.compat.Installation;
import io.ottla.testkit.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs a command line tool of Apache Kafka in its own JVM. */
public final class ReferenceTool {
    private static final Duration AT_MOST = Duration.ofMinutes(3);

    private ReferenceTool() {}

    public static ToolResult run(String mainClass, List<String> arguments) {
        return run(mainClass, arguments, null);
    }

    /** Runs the tool with the file {@code input} as its standard input. */
    public static ToolResult run(String mainClass, List<String> arguments, Path input) {
        return ToolProcess.run(ReferenceJvm.QUICK.tool(mainClass, arguments), input, AT_MOST);
    }

    /**
     * Runs the tool from Ottla's distribution, if it is there. That has the same classes of Kafka, and starts them with
     * half the CPU time. Without {@link Tier#hasCheapStarts}, it uses Kafka's own class path.
     *
     * @param input the file for the standard input; null for none
     */
    public static ToolResult runPacked(String mainClass, List<String> arguments, Path input) {
        Optional<String> name = Tier.hasCheapStarts() ? packedName(mainClass) : Optional.empty();
        if (name.isEmpty()) {
            return run(mainClass, arguments, input);
        }
        List<String> command = new ArrayList<>(
                List.of("sh", Installation.ottlaHome().resolve("bin/ottla").toString(), name.get()));
        command.addAll(arguments);
        return ToolProcess.run(command, input, AT_MOST);
    }

    private static Optional<String> packedName(String mainClass) {
        try (Stream<String> lines = Files.lines(Installation.ottlaHome().resolve("tools/classes"))) {
            return lines.filter(line -> line.endsWith(" " + mainClass))
                    .map(line -> line.substring(0, line.indexOf(' ')))
                    .findFirst();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Formats the data folders that a properties file names. */
    public static void format(ReferenceJvm jvm, Path propertiesFile, String clusterId) {
        List<String> arguments = List.of("format", "--cluster-id", clusterId, "--config", propertiesFile.toString());
        ToolResult result = ToolProcess.run(jvm.tool("kafka.tools.StorageTool", arguments), null, AT_MOST);
        if (result.exitCode() != 0) {
            throw new IllegalStateException("cannot format the data folders of Kafka: " + result);
        }
    }
}
