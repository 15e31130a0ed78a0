package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.BrokerStartException;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A copy of a voter's folders starts at another address, while the voter runs. */
@Tag("full")
@Timeout(120)
class CopiedVoterTest {
    @TempDir
    private Path folder;

    @ParameterizedTest
    @EnumSource
    void theCopyStopsAndTheOriginalStays(ThreeNodes.Voters voters) throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(folder);
                ClusterNode copy = new ClusterNode(3, FreePorts.pick(), folder.resolve("copy"))) {
            cluster.start(voters, "broker,controller", "PLAINTEXT://127.0.0.1:0");
            ClusterNode original = cluster.nodes.getLast();
            original.close();
            copyFiles(original, copy);
            original.start();

            assertThatThrownBy(copy::start)
                    .isInstanceOf(BrokerStartException.class)
                    .hasMessageContaining(
                            "Another process runs as controller 3 at 127.0.0.1:" + original.controllerPort);
            assertThat(cluster.waitForLeader()).isIn(cluster.nodes);
        }
    }

    private static void copyFiles(ClusterNode original, ClusterNode copy) throws IOException {
        Path from = original.data().getParent();
        Path to = copy.data().getParent();
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
        Path settings = to.resolve("server.properties");
        Files.writeString(
                settings,
                Files.readString(settings)
                        .replace(original.data().toString(), copy.data().toString())
                        .replace("://127.0.0.1:" + original.controllerPort, "://127.0.0.1:" + copy.controllerPort));
    }
}
