package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.broker.BrokerStartException;
import io.ottla.broker.config.SettingsException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Brokers of an embedded cluster stop and come back, and leave nothing behind. */
@Timeout(300)
@Tag("full")
class OttlaClusterTest {
    private static final List<Integer> ANY_PORTS = List.of(0, 0, 0);

    @TempDir
    private Path temp;

    private static boolean isListening(String address) {
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        } catch (IOException refused) {
            return false;
        }
    }

    @Test
    void aStoppedBrokerComesBackAtItsAddress() {
        try (OttlaCluster cluster = OttlaCluster.start(3)) {
            List<String> addresses = Arrays.asList(cluster.bootstrapServers().split(",", -1));
            assertThat(addresses).hasSize(3).allMatch(OttlaClusterTest::isListening);

            cluster.stop(2);
            assertThat(addresses.stream().map(OttlaClusterTest::isListening)).containsExactly(true, false, true);
            assertThatThrownBy(() -> cluster.broker(2)).isInstanceOf(IllegalStateException.class);
            assertThatThrownBy(() -> cluster.stop(2)).isInstanceOf(IllegalStateException.class);

            cluster.restart(2);
            assertThat(cluster.broker(2).bootstrapServers()).isEqualTo(addresses.get(1));
            assertThatThrownBy(() -> cluster.restart(2)).isInstanceOf(IllegalStateException.class);
        }
    }

    @Test
    void aSingleBrokerCanBeStoppedToo() {
        try (OttlaCluster single = OttlaCluster.start(1)) {
            String address = single.bootstrapServers();
            single.stop(1);
            assertThat(isListening(address)).isFalse();
            assertThatThrownBy(single::anyBroker).isInstanceOf(IllegalStateException.class);
            single.restart(1);
            assertThat(single.anyBroker().bootstrapServers()).isEqualTo(address);
        }
    }

    /** The cluster keeps the port bound. Otherwise, the kernel could give the port to another program. */
    @Test
    void noOtherProgramGetsThePortDuringARestart() throws InterruptedException {
        assumeTrue(HeldPort.CAN_BE_SERVED, "on this system, the port is free during a restart");
        try (OttlaCluster single = OttlaCluster.start(1)) {
            int port = single.broker(1).endpoints().getFirst().port();
            AtomicBoolean hasEnded = new AtomicBoolean();
            AtomicInteger taken = new AtomicInteger();
            Thread other = new Thread(() -> {
                while (!hasEnded.get()) {
                    taken.addAndGet(isUnbound(port) ? 1 : 0);
                }
            });
            other.start();
            try {
                single.stop(1);
                single.restart(1);
            } finally {
                hasEnded.set(true);
                other.join();
            }
            assertThat(taken).hasValue(0);
        }
    }

    private static boolean isUnbound(int port) {
        try (Socket socket = new Socket()) {
            socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException bound) {
            return false;
        }
    }

    @Test
    void closingTheClusterDeletesItsData() {
        Path folder = temp.resolve("data");
        OttlaCluster cluster = OttlaCluster.start(folder, ANY_PORTS, (id, settings) -> {});
        cluster.stop(1);
        assertThat(folder.resolve("broker-1/meta.properties")).exists();
        Thread.currentThread().interrupt();
        cluster.close();
        assertThat(Thread.interrupted()).isTrue();
        assertThat(folder).doesNotExist();
        cluster.close();
    }

    @Test
    void aFailedStartLeavesNothing() throws IOException {
        Path folder = temp.resolve("data");
        Set<Thread> before = Thread.getAllStackTraces().keySet();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            List<Integer> ports = List.of(0, taken.getLocalPort(), taken.getLocalPort());
            assertThatThrownBy(() -> OttlaCluster.start(folder, ports, (id, settings) -> {}))
                    .isInstanceOf(BrokerStartException.class)
                    .hasMessageContaining("another program has the port");
        }
        assertThat(folder).doesNotExist();
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().startsWith("ottla-controller") && !before.contains(thread));
    }

    @Test
    void aWrongSettingIsNamed() {
        Path folder = temp.resolve("data");
        assertThatThrownBy(() ->
                        OttlaCluster.start(folder, ANY_PORTS, (id, settings) -> settings.set("num.partitions", "many")))
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining("num.partitions");
        assertThat(folder).doesNotExist();
    }
}
