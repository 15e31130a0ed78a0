package io.ottla.broker.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.refusal.RefusalLog;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.MetadataRequest;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests a controller's answers to clients that are not nodes of its cluster. Also tests how nodes with empty folders
 * start.
 */
@Timeout(120)
@Tag("full")
class ControllerListenerTest {
    @TempDir
    private Path folder;

    static Stream<Arguments> strangers() {
        return Stream.of(
                Arguments.of(
                        FrameClient.frame(Calls.request(ApiKey.METADATA, 12, 1, new MetadataRequest())), "Metadata"),
                Arguments.of("GET / HTTP/1.1\r\n\r\n".getBytes(US_ASCII), "an HTTP request"),
                Arguments.of(new byte[] {0x16, 0x03, 0x01, 0x02, 0x00, 0x01, 0x00}, "a TLS handshake"));
    }

    @ParameterizedTest
    @MethodSource("strangers")
    void strangersAreDisconnectedWithOneLogLine(byte[] bytes, String mentioned) throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(folder)) {
            ClusterNode alone = cluster.keepOne();
            cluster.start(ThreeNodes.Voters.STATIC, "controller", "");
            try (LogLines log = new LogLines(RefusalLog.class.getName());
                    FrameClient stranger = new FrameClient(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), alone.controllerPort))) {
                stranger.sendBytes(bytes);
                assertThat(stranger.isClosedByBroker()).isTrue();
                assertThat(log.lines())
                        .singleElement()
                        .asString()
                        .contains("127.0.0.1", "listener CONTROLLER")
                        .contains(mentioned);
            }
        }
    }

    /** An empty folder may be the new disk of a node whose cluster still exists. */
    @Test
    void aControllerWithAnEmptyFolderCreatesNoSecondCluster() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(folder)) {
            cluster.configure(ThreeNodes.Voters.DYNAMIC, "controller", "");
            ClusterNode node = cluster.nodes.getFirst();
            assertThatThrownBy(node::start)
                    .isInstanceOf(BrokerStartException.class)
                    .hasMessageContaining("Run 'ottla format'");
            assertThat(Files.exists(node.data())).isFalse();
        }
    }

    /** The default settings of the container image contain a controller listener, but name no controllers. */
    @Test
    void aSingleNodeWithoutAClusterDoesNotOpenTheControllerListener() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(folder)) {
            ClusterNode alone = cluster.keepOne();
            alone.configure(
                    Map.of("listeners", "PLAINTEXT://127.0.0.1:0,CONTROLLER://127.0.0.1:" + alone.controllerPort));
            alone.start();
            try (ServerSocket free = new ServerSocket(alone.controllerPort, 1, InetAddress.getLoopbackAddress())) {
                assertThat(free.isBound()).isTrue();
            }
        }
    }

    /** As with Kafka's container images, the settings of all nodes name the same cluster id. */
    @Test
    void emptyFoldersAreFormattedForTheClusterThatIsNamed() throws Exception {
        try (ThreeNodes cluster = new ThreeNodes(folder)) {
            cluster.configure(ThreeNodes.Voters.STATIC, "controller", "");
            cluster.startAll(ClusterNode::startNew);
            assertThat(cluster.waitForLeader()).isIn(cluster.nodes);
        }
    }
}
