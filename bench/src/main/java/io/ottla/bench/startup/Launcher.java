package io.ottla.bench.startup;

import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * The script {@code bin/ottla} of an installation, which runs with the Java of this program.
 *
 * @param home the unpacked distribution
 */
public record Launcher(Path home) {
    private static final Duration ENDS_WITHIN = Duration.ofMinutes(10);

    /** Creates the class archives that make Ottla start faster. A start from a distribution never creates them. */
    public void prepare() throws IOException {
        run(List.of("prepare"));
    }

    /** Runs a command to its end, and fails if the command fails. */
    public void run(List<String> arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                "sh",
                home.resolve("bin/ottla").toString()));
        command.addAll(arguments);
        ToolResult result = ToolProcess.run(command, null, ENDS_WITHIN);
        if (result.exitCode() != 0) {
            throw new IOException("'ottla " + arguments.getFirst() + "' of " + home + " failed: " + result);
        }
    }
}
