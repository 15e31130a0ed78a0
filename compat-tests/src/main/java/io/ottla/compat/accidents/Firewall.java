package io.ottla.compat.accidents;

import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.FreePorts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntSupplier;
import org.apache.kafka.clients.admin.NewTopic;

/**
 * A relay before a node's ports that can drop all traffic or large packets, or change bytes, and needs no rights for that.
 * Unlike a packet filter, it still accepts connections while it drops packets. Nothing answers on them.
 */
final class Firewall implements AutoCloseable {
    /** Changes the first {@code count} bytes of a packet on its way. */
    interface Noise {
        Noise NONE = (bytes, count) -> {};

        void change(byte[] bytes, int count);
    }

    private static final int MTU = 1_400;

    /** A change of all their leaders is a larger batch of metadata than the MTU. */
    private static final int MANY_PARTITIONS = 120;

    private final List<ServerSocket> ports = new ArrayList<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final String host;
    private volatile int sentBytesMax = Integer.MAX_VALUE;
    private volatile int receivedBytesMax = Integer.MAX_VALUE;
    private volatile Noise noise = Noise.NONE;

    Firewall(String host) {
        this.host = host;
    }

    /** Lets each node advertise a port of its firewall to brokers and clients. */
    static boolean prepare(ThreeNodes nodes) throws IOException {
        for (int id = 1; id <= 3; id++) {
            TargetSettings node = nodes.node(id).settings();
            Firewall firewall = new Firewall(node.host());
            nodes.add(firewall);
            nodes.configure(id, node.with("advertised.listeners", "PLAINTEXT://" + firewall.open(0, node.port())));
        }
        return true;
    }

    /** Also moves each controller to another port. Its firewall takes the one that the voters know. */
    static boolean prepareWithControllers(ThreeNodes nodes) throws IOException {
        prepare(nodes);
        for (int id = 1; id <= 3; id++) {
            TargetSettings node = nodes.node(id).settings();
            int hidden = FreePorts.pick();
            String known = nodes.firewall(id).open(node.controllerPort(), hidden);
            String listeners =
                    "PLAINTEXT://%1$s:%2$d,CONTROLLER://%1$s:%3$d".formatted(node.host(), node.port(), hidden);
            String advertised = node.properties().get("advertised.listeners") + ",CONTROLLER://" + known;
            nodes.configure(id, node.with("listeners", listeners).with("advertised.listeners", advertised));
        }
        return true;
    }

    /** Relays a port, or any free one for 0, to that of the node. Returns its address. */
    String open(int front, int back) throws IOException {
        ServerSocket port = new ServerSocket(front, 0, InetAddress.getLoopbackAddress());
        ports.add(port);
        threads.execute(() -> accept(port, back));
        return host + ":" + port.getLocalPort();
    }

    void disturb(Noise inBothDirections) {
        noise = inBothDirections;
    }

    private void limit(int sentBytes, int receivedBytes) {
        sentBytesMax = sentBytes;
        receivedBytesMax = receivedBytes;
    }

    /** Returns the pause of writes while neither brokers nor clients reach a leader. Its heartbeats go on. */
    static Optional<Duration> blockedPort(ThreeNodes nodes, int id) throws InterruptedException {
        nodes.firewall(id).limit(0, 0);
        Optional<Duration> pause = nodes.numbers().timeToWrite();
        nodes.operator().finds("broker-silent", id);
        nodes.firewall(id).limit(Integer.MAX_VALUE, Integer.MAX_VALUE);
        return pause;
    }

    /** Returns the pause of large writes while the packets of over 1,400 bytes from a node's ports are dropped. */
    static Optional<Duration> wrongMtu(ThreeNodes nodes, int id) throws InterruptedException {
        NewTopic wide = new NewTopic("wide", MANY_PARTITIONS, (short) 3);
        nodes.admin().createTopics(List.of(wide));
        nodes.patience()
                .await(
                        "the topic",
                        () -> nodes.admin().listTopics().names().get().contains(wide.name()));
        nodes.awaitInSync();
        nodes.firewall(id).limit(MTU, Integer.MAX_VALUE);
        Optional<Duration> pause = nodes.numbers().timeToWriteLargeBatches();
        nodes.operator().finds("broker-unreached", id);
        nodes.firewall(id).limit(Integer.MAX_VALUE, Integer.MAX_VALUE);
        return pause;
    }

    private void accept(ServerSocket port, int back) {
        try {
            while (true) {
                Socket caller = port.accept();
                threads.execute(() -> relay(caller, back));
            }
        } catch (IOException closed) {
            threads.shutdownNow();
        }
    }

    private void relay(Socket caller, int back) {
        try (caller;
                Socket broker = new Socket(host, back)) {
            threads.execute(() -> pass(broker, caller, () -> sentBytesMax));
            pass(caller, broker, () -> receivedBytesMax);
        } catch (IOException down) {
            // The caller sees a closed connection, and tries again.
        }
    }

    /** Holds bytes back while they would be dropped, since TCP would send them again. */
    private void pass(Socket from, Socket to, IntSupplier bytesMax) {
        try (to) {
            to.setTcpNoDelay(true);
            InputStream input = from.getInputStream();
            byte[] bytes = new byte[1 << 16];
            for (int count = input.read(bytes); count >= 0; count = input.read(bytes)) {
                while (count > bytesMax.getAsInt()) {
                    Thread.sleep(20);
                }
                noise.change(bytes, count);
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException | InterruptedException ended) {
            // The closed socket ends the other direction too.
        }
    }

    @Override
    public void close() {
        try {
            for (ServerSocket port : ports) {
                port.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
