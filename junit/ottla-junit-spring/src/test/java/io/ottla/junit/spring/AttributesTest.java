package io.ottla.junit.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.DefaultResourceLoader;

/** Tests the ports and settings that projects have written for Spring Kafka's broker. */
@Tag("full")
class AttributesTest {
    private final int port = FreePorts.pick();

    @Test
    void theBrokerListensAtItsPort() {
        assertThat(addressWith(Map.of("ports", new int[] {port}))).isEqualTo("localhost:" + port);
    }

    @Test
    void settingsForZooKeeperWork() {
        assertThat(addressWith(settings(
                        "listeners=PLAINTEXT://localhost:" + port,
                        "port=" + port,
                        "broker.id=0",
                        "zookeeper.session.timeout.ms=9000",
                        "")))
                .isEqualTo("localhost:" + port);
    }

    @Test
    void theListenersOfKafkasTestKitNeedNoProtocols() {
        assertThat(addressWith(settings("listeners=EXTERNAL://localhost:" + port + ",CONTROLLER://localhost:0")))
                .isEqualTo("localhost:" + port);
    }

    @Test
    void aBusyPortIsGivenUpOnlyIfSpringIgnoresIt() throws IOException {
        try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "localhost:" + busy.getLocalPort();
            assertThat(addressWith(Map.of("ports", new int[] {busy.getLocalPort()})))
                    .isNotEqualTo(address);
            assertThat(addressWith(settings("listeners=PLAINTEXT://" + address)))
                    .isNotEqualTo(address);
            assertThatThrownBy(() -> addressWith(Map.of("port", busy.getLocalPort())))
                    .hasMessageContaining(Integer.toString(busy.getLocalPort()));
        }
    }

    @Test
    void portAndPortsTogetherAreRefused() {
        assertThatThrownBy(() -> addressWith(Map.of("port", port, "ports", new int[] {port})))
                .hasMessageContaining("both port and ports");
    }

    private static Map<String, Object> settings(String... lines) {
        return Map.of("brokerProperties", lines, "topics", new String[] {"orders"}, "adminTimeout", 60);
    }

    private static String addressWith(Map<String, Object> attributes) {
        EmbeddedOttla annotation = AnnotationUtils.synthesizeAnnotation(attributes, EmbeddedOttla.class, null);
        EmbeddedCluster cluster =
                new AnnotatedCluster(annotation, new StandardEnvironment(), new DefaultResourceLoader()).prepare();
        try {
            cluster.afterPropertiesSet();
            return cluster.getBrokersAsString();
        } finally {
            cluster.destroy();
        }
    }
}
