package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.Guarantee;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node starts while the disk of its second data folder is not mounted. */
@Timeout(60)
@Guarantee("unmounted-directory")
class UnmountedFolderTest {
    @TempDir
    private Path data;

    private Path second;

    @BeforeEach
    void unmount() throws IOException {
        second = data.resolve("second");
        Ottla.start(settings().build()).close();
        Files.move(second, data.resolve("volume"));
    }

    @Test
    void theStartIsRefusedUntilTheDiskIsBack() throws IOException {
        assertThatThrownBy(() -> Ottla.start(settings().build()).close())
                .hasMessageContainingAll(second + " is missing or empty", "Mount its disk");
        assertThat(second.resolve("meta.properties")).doesNotExist();

        Files.move(second, data.resolve("hidden"));
        Files.move(data.resolve("volume"), second);
        Ottla.start(settings().build()).close();
    }

    @Test
    void aFolderIsRememberedWhileItIsOffline() throws IOException {
        Files.createFile(second);
        Ottla.start(settings().build()).close();
        Files.delete(second);

        assertThatThrownBy(() -> Ottla.start(settings().build()).close()).hasMessageContaining("Mount its disk");
    }

    @Test
    void aNewDiskIsFormattedOnceTheListIsDeleted() throws IOException {
        Files.delete(data.resolve("first/ottla-log-dirs"));

        Ottla.start(settings().build()).close();

        assertThat(second.resolve("meta.properties")).exists();
    }

    @Test
    void aContainerWithAClusterIdFormatsItsOwnVolumes() {
        Ottla.start(settings().newClusterId("any").build()).close();

        assertThat(second.resolve("meta.properties")).exists();
    }

    private Settings.Builder settings() {
        return Settings.builder().listen("localhost", 0).set("log.dirs", data.resolve("first") + "," + second);
    }
}
