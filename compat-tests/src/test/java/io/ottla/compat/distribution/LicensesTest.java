package io.ottla.compat.distribution;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.Installation;
import io.ottla.compat.tool.ToolProcess;
import io.ottla.compat.tool.ToolResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the step that collects the licenses of all libraries for packages and the container image. */
class LicensesTest {
    private final Path home = Installation.ottlaHome();

    @TempDir
    private Path texts;

    @Test
    void everyLibraryGetsItsLicensesAndNotices() throws IOException {
        ToolResult collected =
                collect(home.resolve("lib"), home.resolve("schemas"), home.resolve("demo"), home.resolve("tools"));

        assertThat(collected.exitCode()).as(collected.toString()).isZero();
        assertThat(textOf("netty-buffer")).contains("Version 2.0, January 2004");
        assertThat(textOf("logback-core")).contains("Eclipse Public License - v 2.0");
        assertThat(textOf("zstd-jni")).contains("Luben Karavelov", "Meta Platforms", "Redistributions in binary form");
        assertThat(textOf("kafka-clients")).contains("This product includes software developed at");
        assertThat(textOf("kafka-streams")).contains("Version 2.0, January 2004", "code copied from Apache Hive");
        assertThat(textOf("ottla-schema-formats"))
                .contains(
                        "Apache Avro\nCopyright",
                        "Tatu Saloranta",
                        "Copyright 2008 Google Inc.",
                        "BSD-3-Clause of the jar");
    }

    @Test
    void aLibraryWithAnUnknownLicenseStopsTheBuild(@TempDir Path jars) throws IOException {
        Files.createFile(jars.resolve("stranger-1.0.jar"));

        ToolResult collected = collect(jars);

        assertThat(collected.exitCode()).isEqualTo(1);
        assertThat(collected.errors())
                .contains("stranger-1.0.jar is unknown; add it to package/image/licenses/libraries");
    }

    @Test
    void eachLineHasAJarAndQuotesItTruly() throws IOException {
        List<Path> jars;
        try (Stream<Path> files = Files.walk(home, 2)) {
            jars = files.filter(file -> file.toString().endsWith(".jar")).toList();
        }
        for (String line : Files.readAllLines(home.resolve("image/licenses/libraries"))) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            String[] cells = line.split(" *; *", -1);
            assertThat(cells).as(line).hasSize(5).doesNotContain("");
            List<Path> meant = jars.stream()
                    .filter(jar -> jar.getFileName().toString().matches(cells[0] + "-[0-9].*"))
                    .toList();
            assertThat(meant).as("the jars of %s", line).isNotEmpty();
            if (cells[4].equals("jar")) {
                assertThat(meant).as(line).allMatch(jar -> says(jar, cells[2]));
            }
        }
    }

    @Test
    void ottlasNoticeQuotesThatOfKafka() throws IOException {
        List<String> copyrights = Files.readAllLines(home.resolve("NOTICE")).stream()
                .map(String::strip)
                .filter(line -> line.startsWith("Copyright"))
                .toList();
        Path clients = only(home.resolve("tools"), "kafka-clients");

        assertThat(copyrights).isNotEmpty().allMatch(line -> says(clients, line));
    }

    @Test
    void boringSslComesWithTheTextsOfItsJar() {
        assertThat(home.resolve("native/licenses/NOTICE.txt")).content().contains("code from boringssl");
        assertThat(home.resolve("native/licenses/LICENSE.boringssl.txt")).isNotEmptyFile();
    }

    /** Returns whether a file of the jar, other than a class, has these words. */
    private static boolean says(Path jar, String words) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (!entry.getName().endsWith(".class")
                        && new String(zip.getInputStream(entry).readAllBytes(), UTF_8).contains(words)) {
                    return true;
                }
            }
            return false;
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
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
        return Files.readString(only(texts, library));
    }

    private static Path only(Path folder, String library) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, library + "-*")) {
            return files.iterator().next();
        }
    }
}
