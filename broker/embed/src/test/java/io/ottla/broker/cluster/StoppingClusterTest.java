package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** All nodes of a cluster stop, one after the other. */
@Timeout(300)
@Tag("full")
class StoppingClusterTest {
    @TempDir
    private Path folder;

    /**
     * A stopping broker waits for the consent of the active controller. The last of three nodes has no majority, so it
     * cannot elect a controller.
     */
    @Test
    void onlyTheLastNodeStopsWithoutConsent() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(folder);
                LogLines log = new LogLines("io.ottla.broker.node.BrokerRole")) {
            cluster.start(ThreeNodes.Voters.DYNAMIC, "broker,controller", "PLAINTEXT://127.0.0.1:0");
            cluster.stop(cluster.waitForLeader());
            cluster.stop(cluster.nodes.getFirst());
            ClusterNode last = cluster.nodes.getFirst();
            cluster.stop(last);

            assertThat(log.lines())
                    .containsExactly("Broker " + last.id
                            + " stops without the controller's consent: most controllers have stopped");
        }
    }
}
