package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three controllers without brokers elect a leader, and another one when the first leader stops. */
@Timeout(300)
@Tag("full")
class ControllersTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void controllersElectALeaderAndItsSuccessor(ThreeNodes.Voters voters) throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(folder)) {
            cluster.start(voters, "controller", "");
            ClusterNode first = cluster.waitForLeader();
            cluster.stop(first);
            assertThat(cluster.waitForLeader().id).isNotEqualTo(first.id);
        }
    }
}
