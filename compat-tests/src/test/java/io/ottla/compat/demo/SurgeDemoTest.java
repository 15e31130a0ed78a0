package io.ottla.compat.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ottla demo --surge} in an installation with the files of a package. */
@Tag("long")
class SurgeDemoTest {
    private static final Duration AT_MOST = Duration.ofMinutes(6);

    @TempDir
    private Path installation;

    @Test
    void allChecksHoldAfterACrashAndAKill() {
        // This locale has other digits than ASCII.
        ToolResult result =
                inPackage("JAVA_TOOL_OPTIONS='-Duser.language=ar -Duser.country=EG' \"$3/bin/ottla\" demo --surge");

        assertThat(result.exitCode()).as(result.toString()).isZero();
        assertThat(result.text())
                .containsSubsequence(
                        "thread crashes in the middle of a transaction",
                        "is killed in the middle of a transaction",
                        "ok      each position was counted once: 2400 sent, 2400 counted",
                        "ok      each area and minute has the right price: 32 of 32",
                        "ok      no update of a price was repeated or skipped");
    }

    /** Runs a command in which {@code $2} is the built distribution, and {@code $3} its copy as in a package. */
    private ToolResult inPackage(String command) {
        return ToolProcess.run(
                List.of(
                        "bash",
                        "-ec",
                        ". \"$1/package/image/parts\"; copy_ottla \"$2\" \"$3\"; " + command,
                        "bash",
                        Installation.root().toString(),
                        Installation.ottlaHome().toString(),
                        installation.toString()),
                null,
                AT_MOST);
    }
}
