package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** All controllers get other addresses at once. Their metadata logs still have the old ones. */
@Tag("full")
@Timeout(120)
class MovedControllersTest {
    @TempDir
    private Path folder;

    @Test
    void theControllersMeetByTheirBootstrapServers() throws Exception {
        try (ThreeNodes before = new ThreeNodes(folder)) {
            before.start(ThreeNodes.Voters.DYNAMIC, "controller", "");
            before.waitForLeader();
        }

        try (LogLines log = new LogLines("io.ottla.broker.control.quorum.MovedVoters");
                ThreeNodes moved = new ThreeNodes(folder)) {
            moved.configure(ThreeNodes.Voters.DYNAMIC, "controller", "");
            moved.startAll(ClusterNode::start);

            moved.waitForLeader();
            assertThat(log.warnings())
                    .first()
                    .asString()
                    .contains("comes from the metadata log", "controller.quorum.bootstrap.servers");
        }
    }
}
