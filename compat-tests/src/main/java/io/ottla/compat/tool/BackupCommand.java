package io.ottla.compat.tool;

import io.ottla.compat.Installation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Runs the packaged {@code ottla backup}, in a heap of 128 MB.
 *
 * @param options those of each step, such as the path
 */
public record BackupCommand(List<String> options) {
    private static final Duration ENDS_WITHIN = Duration.ofMinutes(10);

    /** @param path a folder or a bucket */
    public static BackupCommand at(String path) {
        return new BackupCommand(List.of("--path", path));
    }

    public BackupCommand with(String option, String value) {
        return new BackupCommand(
                Stream.concat(options.stream(), Stream.of(option, value)).toList());
    }

    public BackupCommand on(String bootstrap) {
        return with("--bootstrap-server", bootstrap);
    }

    /** The whole command line for a step and its own options. */
    public List<String> line(String... words) {
        List<String> line = new ArrayList<>(List.of(
                "env",
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                "OTTLA_HEAP=128m",
                "sh",
                Installation.ottlaHome().resolve("bin/ottla").toString(),
                "backup"));
        line.addAll(List.of(words));
        line.addAll(options);
        return line;
    }

    /**
     * Runs a step to its end, and returns its output.
     *
     * @throws IllegalStateException if it fails
     */
    public String run(String... words) {
        ToolResult result = ToolProcess.run(line(words), null, ENDS_WITHIN);
        if (result.exitCode() != 0) {
            throw new IllegalStateException("'ottla backup " + String.join(" ", words) + "' has failed: " + result);
        }
        return result.text();
    }
}
