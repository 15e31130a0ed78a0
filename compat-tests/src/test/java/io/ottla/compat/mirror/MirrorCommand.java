package io.ottla.compat.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.process.Target;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Runs the packaged {@code ottla mirror} against a broker. */
final class MirrorCommand {
    private MirrorCommand() {}

    static ToolResult run(Target on, String... words) {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "OTTLA_JAVA_HOME=" + System.getProperty("java.home"),
                "sh",
                Installation.ottlaHome().resolve("bin/ottla").toString(),
                "mirror"));
        command.addAll(List.of(words));
        command.addAll(List.of("--bootstrap-server", on.bootstrap()));
        return ToolProcess.run(command, null, Duration.ofMinutes(4));
    }

    /** Returns the output of a command that must succeed. */
    static String succeed(Target on, String... words) {
        ToolResult result = run(on, words);
        assertThat(result.exitCode()).as(result::toString).isZero();
        return result.text();
    }
}
