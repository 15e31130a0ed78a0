package io.ottla.storage.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.storage.disk.sim.SimulatedDisk;
import io.ottla.testkit.SmallDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The simulated disk refuses the same operations as a real one, with the same exceptions, and leaves the same files
 * behind.
 */
@Tag("full")
class RefusalTest {
    private static final int SIZE_BYTES = 8 << 20;
    private static final int OPEN_FILES = 100;
    private static final long PATIENCE_S = 120;

    @TempDir
    private Path temporary;

    /**
     * Java reports some errors only by the C library's message. This message may be translated, so the test runs in
     * several languages.
     */
    @ParameterizedTest
    @ValueSource(strings = {"en", "de", "ja"})
    void theSimulatedDiskRefusesLikeARealOne(String language) throws Exception {
        Optional<SmallDisk> mounted = SmallDisk.mount(temporary, SIZE_BYTES);
        assumeTrue(mounted.isPresent(), SmallDisk.MISSING);
        try (SmallDisk disk = mounted.get()) {
            assertThat(Refusals.of(new SimulatedTrouble()))
                    .containsExactlyElementsOf(outcomesOnARealDisk(disk.folder(), language));
        }
    }

    private List<String> outcomesOnARealDisk(Path folder, String language) throws IOException, InterruptedException {
        Path output = temporary.resolve("output");
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder builder = new ProcessBuilder(
                "sh",
                "-c",
                "ulimit -n " + OPEN_FILES + " && exec \"$@\"",
                "sh",
                java,
                "-cp",
                System.getProperty("java.class.path"),
                RealTrouble.class.getName(),
                folder.toString());
        builder.environment().put("LC_ALL", "C.UTF-8");
        builder.environment().put("LANGUAGE", language);
        builder.redirectErrorStream(true).redirectOutput(output.toFile());
        Process process = builder.start();
        try {
            assertThat(process.waitFor(PATIENCE_S, TimeUnit.SECONDS)).isTrue();
        } finally {
            process.destroyForcibly();
        }
        return Files.readAllLines(output);
    }

    /** Makes a simulated disk refuse operations, as {@link RealTrouble} does with a real one. */
    private static final class SimulatedTrouble implements Trouble {
        private final SimulatedDisk disk = new SimulatedDisk(1);

        @Override
        public Disk disk() {
            return disk;
        }

        @Override
        public Path folder() {
            return Path.of("/small");
        }

        @Override
        public void takeAllRoom(boolean taken) {
            if (taken) {
                disk.fillUp();
            } else {
                disk.limitSpace(Long.MAX_VALUE);
            }
        }

        @Override
        public void turnReadOnly() {
            disk.turnReadOnly();
        }

        @Override
        public void takeAllFiles(boolean taken) {
            disk.limitOpenFiles(taken ? 0 : Integer.MAX_VALUE);
        }

        @Override
        public void protect(Path file, boolean isProtected) {
            disk.protect(file, isProtected);
        }
    }
}
