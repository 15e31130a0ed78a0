package io.ottla.compat.tool;

import io.ottla.compat.Installation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Runs scripts of bash in a folder. In a script, {@code ottla} is the launcher, and {@code $AT} has the options that name
 * the cluster. For a job in the background, {@code sh "$LAUNCHER"} gives {@code $!} the id of the command's process.
 */
public record OttlaShell(Path folder, String clusterOptions) {
    private static final Duration AT_MOST = Duration.ofMinutes(5);

    public ToolResult run(String script) {
        List<String> command = List.of(
                "env",
                "-u",
                "OTTLA_PROFILE",
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                "XDG_CONFIG_HOME=" + folder,
                "LAUNCHER=" + Installation.ottlaHome().resolve("bin/ottla"),
                "AT=" + clusterOptions,
                "bash",
                "-c",
                "set -o pipefail; cd \"$XDG_CONFIG_HOME\"; ottla() { sh \"$LAUNCHER\" \"$@\"; }; " + script);
        return ToolProcess.run(command, null, AT_MOST);
    }

    public ToolResult succeeds(String script) {
        ToolResult result = run(script);
        if (result.exitCode() != 0) {
            throw new AssertionError(result.toString());
        }
        return result;
    }
}
