package io.ottla.compat.accidents;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * The shell of an operator, with the packaged {@code ottla} on its path and without profiles.
 *
 * @param home the folder of the cluster
 */
public record Terminal(Path home, String bootstrap) {
    private static final Duration AT_MOST = Duration.ofMinutes(3);

    /** The command that runs a line. */
    public List<String> command(String line) {
        return List.of(
                "env",
                "-u",
                "OTTLA_PROFILE",
                "XDG_CONFIG_HOME=" + home,
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                "PATH=" + Installation.ottlaHome().resolve("bin") + ":" + System.getenv("PATH"),
                "sh",
                "-c",
                line);
    }

    ToolResult run(String line) {
        return ToolProcess.run(command(line), null, AT_MOST);
    }

    String statusLine() {
        return "ottla status --bootstrap-server " + bootstrap + statusOptions();
    }

    /** Leaves out {@code disk-fills} only on a machine whose own disk is nearly full. */
    String statusOptions() {
        File disk = home.toFile();
        boolean isNearlyFull = disk.getUsableSpace() < disk.getTotalSpace() / 8;
        return isNearlyFull ? " --ignore disk-fills" : "";
    }

    StatusAnswer status() {
        ToolResult result = run(statusLine());
        return new StatusAnswer(result.text() + result.errors());
    }
}
