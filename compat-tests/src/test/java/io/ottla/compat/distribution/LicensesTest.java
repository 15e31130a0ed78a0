package io.ottla.compat.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the step that collects the licenses of all libraries for packages and the container image. */
class LicensesTest {
    private final Path home = Installation.ottlaHome();

    @TempDir
    private Path texts;

    @Test
    void everyLibraryGetsItsLicensesAndNotices() throws IOException {
        ToolResult collected = collect(home.resolve("lib"), home.resolve("demo"), home.resolve("tools"));

        assertThat(collected.exitCode()).as(collected.toString()).isZero();
        assertThat(textOf("netty-buffer")).contains("Version 2.0, January 2004");
        assertThat(textOf("logback-core")).contains("Eclipse Public License - v 2.0");
        assertThat(textOf("zstd-jni")).contains("Luben Karavelov", "Meta Platforms", "Redistributions in binary form");
        assertThat(textOf("kafka-clients")).contains("This product includes software developed at");
    }

    @Test
    void aLibraryWithAnUnknownLicenseStopsTheBuild(@TempDir Path jars) throws IOException {
        Files.createFile(jars.resolve("stranger-1.0.jar"));

        ToolResult collected = collect(jars);

        assertThat(collected.exitCode()).isEqualTo(1);
        assertThat(collected.errors())
                .contains("stranger-1.0.jar is unknown; add it to package/image/licenses/libraries");
    }

    private ToolResult collect(Path... folders) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                home + "/tools/*",
                "io.ottla.tools.LicenseCollection",
                home + "/image/licenses",
                texts.toString()));
        for (Path folder : folders) {
            command.add(folder.toString());
        }
        return ToolProcess.run(command, null, Duration.ofMinutes(1));
    }

    private String textOf(String library) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(texts, library + "-*")) {
            return Files.readString(files.iterator().next());
        }
    }
}
