package io.ottla.broker.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * Keeps a port of the loopback address for a broker. While the broker is stopped, connections to the port are refused.
 * Owned by a {@link ClusterMember}.
 */
final class HeldPort implements AutoCloseable {
    /**
     * True if a server can listen at a held port. Linux allows this. On other systems, the port must be released first.
     * Another program may then take the port.
     */
    static final boolean CAN_BE_SERVED = canBeServed();

    private final Socket socket;

    private HeldPort(Socket socket) {
        this.socket = socket;
    }

    /** @param port 0 for any free port */
    static HeldPort take(int port) {
        HeldPort held = new HeldPort(new Socket());
        try {
            // Without this, a port whose connections have just ended could not be taken.
            held.socket.setReuseAddress(true);
            held.socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return held;
        } catch (IOException taken) {
            held.close();
            throw new UncheckedIOException("cannot keep port " + port, taken);
        }
    }

    private static boolean canBeServed() {
        try (HeldPort held = take(0);
                ServerSocket server = new ServerSocket(held.port(), 1, InetAddress.getLoopbackAddress())) {
            return server.isBound();
        } catch (IOException refused) {
            return false;
        }
    }

    int port() {
        return socket.getLocalPort();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot release port " + port(), e);
        }
    }
}
