package io.ottla.compat;

import static org.assertj.core.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tests that {@link KeptLogsTest} runs in another JVM. Each has a shared broker and a folder of its own. */
class KeptLogsCases extends OnBothTargets {
    @TempDir
    private Path folder;

    @Test
    void passes() throws IOException {
        Files.createFile(folder.resolve("passed.log"));
    }

    @Test
    void isSkipped() {
        abort("on purpose");
    }

    @Test
    void fails() throws IOException {
        Files.createFile(folder.resolve("failed.log"));
        fail("on purpose");
    }
}
