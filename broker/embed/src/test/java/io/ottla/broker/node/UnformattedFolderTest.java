package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a start on an empty data folder while the settings name other nodes. */
class UnformattedFolderTest {
    @TempDir
    private Path data;

    /** In a new cluster, no node has a file with the id yet. */
    @Test
    void theStartAsksForTheSameClusterIdOnAllNodes() {
        Settings settings = Settings.builder()
                .listen("localhost", 0)
                .data(data)
                .set("process.roles", "broker")
                .set("controller.quorum.bootstrap.servers", "localhost:1")
                .build();

        assertThatThrownBy(() -> Ottla.start(settings))
                .hasMessageContainingAll("mount it", "'ottla format' first", "with the same cluster id on all nodes");
    }
}
