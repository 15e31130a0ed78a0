package io.ottla.bench.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which folders can be the former installation. */
class ContestantTest {
    @TempDir
    private Path folder;

    /** The second node of a test's cluster sees 16 cores, which would distort each figure. */
    @Test
    void aMeasuredNodeGetsNoOptionsOfTests(@TempDir Path home) throws IOException {
        Files.writeString(Files.createDirectory(home.resolve("bin")).resolve("ottla"), "echo options: $OTTLA_OPTS");
        try (Target node = new Contestant.Ottla(Role.OTTLA, home)
                .create(TargetSettings.in(home).with("node.id", "2"))) {
            node.launch();
            Await.until(() -> !node.isRunning());
            assertThat(node.logFile()).content().startsWith("options:").doesNotContain("ActiveProcessorCount");
        }
    }

    @Test
    void aDistributionIsUsedAsItIs() throws IOException {
        Files.createDirectory(folder.resolve("lib"));
        assertThat(Contestant.former(folder)).isEqualTo(new Contestant.Ottla(Role.FORMER, folder));
    }

    /** The launcher of the checkout itself might build, or make a class archive, during a measurement. */
    @Test
    void aCheckoutRunsFromTheDistributionThatItHasBuilt() throws IOException {
        Path built = folder.resolve("broker/target/ottla");
        Files.createDirectories(built.resolve("lib"));
        assertThat(Contestant.former(folder)).isEqualTo(new Contestant.Ottla(Role.FORMER, built));
    }

    @Test
    void anotherFolderIsRefused() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Contestant.former(folder))
                .withMessageContaining(folder.toString());
    }
}
