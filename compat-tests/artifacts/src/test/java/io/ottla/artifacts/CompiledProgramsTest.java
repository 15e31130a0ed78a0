package io.ottla.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Checkout;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compiles the programs of {@code resources/programs} against the shipped jars, and runs each in a JVM of its own. */
@Tag("long")
class CompiledProgramsTest {
    private static final Path PROGRAMS = Checkout.root().resolve("compat-tests/artifacts/src/test/resources/programs");

    @TempDir
    private Path folder;

    /** A named module gets only some of the JDK's modules, and an automatic module cannot require more. */
    @Test
    void eachFeatureWorksOnTheModulePath() throws Exception {
        String jars = ShippedJars.BROKER + File.pathSeparator + ShippedJars.SCHEMA_FORMATS;
        Path module = Files.writeString(folder.resolve("module-info.java"), "module shop { requires ottla.broker; }");
        Path program = Files.copy(PROGRAMS.resolve("Features.txt"), folder.resolve("Features.java"));

        run("javac", "-p", jars, "-d", "classes", module.toString(), program.toString());

        assertThat(run("java", "-p", jars + File.pathSeparator + "classes", "-m", "shop/shop.Features"))
                .contains("all features work")
                .doesNotContain("NoClassDefFoundError");
    }

    private String run(String tool, String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(arguments));
        command.addFirst(Path.of(System.getProperty("java.home"), "bin", tool).toString());
        Path output = folder.resolve("output");
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            boolean hasEnded = process.waitFor(5, TimeUnit.MINUTES);
            String printed = Files.readString(output);
            assertThat(hasEnded && process.exitValue() == 0)
                    .as("%s%n%s", command, printed)
                    .isTrue();
            return printed;
        } finally {
            process.destroyForcibly();
        }
    }
}
