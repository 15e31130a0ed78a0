package io.ottla.compat.accidents;

import io.ottla.compat.process.TargetSettings;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A relay before a node's broker port that can drop all traffic, and needs no rights for that. Unlike a packet filter,
 * it still accepts connections then. Nothing answers on them.
 */
final class Firewall implements AutoCloseable {
    private final ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final TargetSettings node;
    private volatile boolean isDropping;

    private Firewall(TargetSettings node) throws IOException {
        this.node = node;
        threads.execute(this::accept);
    }

    /** Lets each node advertise the port of its firewall. */
    static boolean prepare(ThreeNodes nodes) throws IOException {
        for (int id = 1; id <= 3; id++) {
            Firewall firewall = new Firewall(nodes.node(id).settings());
            nodes.add(firewall);
            String address = "PLAINTEXT://" + firewall.node.host() + ":" + firewall.port.getLocalPort();
            nodes.configure(id, firewall.node.with("advertised.listeners", address));
        }
        return true;
    }

    /** Returns the pause of writes while neither brokers nor clients reach a leader. Its heartbeats go on. */
    static Optional<Duration> blockedPort(ThreeNodes nodes, int id) throws InterruptedException {
        nodes.firewall(id).isDropping = true;
        Optional<Duration> pause = nodes.numbers().timeToWrite();
        nodes.operator().finds("broker-silent", id);
        nodes.firewall(id).isDropping = false;
        return pause;
    }

    private void accept() {
        try {
            while (true) {
                Socket caller = port.accept();
                threads.execute(() -> relay(caller));
            }
        } catch (IOException closed) {
            threads.shutdownNow();
        }
    }

    private void relay(Socket caller) {
        try (caller;
                Socket broker = new Socket(node.host(), node.port())) {
            threads.execute(() -> pass(broker, caller));
            pass(caller, broker);
        } catch (IOException down) {
            // The caller sees a closed connection, and tries again.
        }
    }

    /** Holds bytes back while the traffic is dropped, since TCP would send them again. */
    private void pass(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            InputStream input = from.getInputStream();
            byte[] bytes = new byte[1 << 16];
            for (int count = input.read(bytes); count >= 0; count = input.read(bytes)) {
                while (isDropping) {
                    Thread.sleep(20);
                }
                to.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException | InterruptedException ended) {
            // The closed socket ends the other direction too.
        }
    }

    @Override
    public void close() {
        try {
            port.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
