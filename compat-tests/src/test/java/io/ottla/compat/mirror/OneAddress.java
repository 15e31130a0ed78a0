package io.ottla.compat.mirror;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** A port on the loopback address that leads to one broker, and later to another, like a load balancer. */
final class OneAddress implements AutoCloseable {
    /** Lets a client ask the old broker for its coordinator, after it has lost only the connection to that. */
    private static final Duration BREAK_PACE = Duration.ofMillis(150);

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> open = new ArrayList<>();
    private int brokerPort;

    OneAddress() throws IOException {
        Thread.startVirtualThread(this::acceptAll);
    }

    String address() {
        return "127.0.0.1:" + server.getLocalPort();
    }

    /** Breaks the connections one after another, also in the middle of a request. New ones go to this port. */
    synchronized void leadTo(int port) {
        brokerPort = port;
        for (Socket socket : open) {
            end(socket);
            LockSupport.parkNanos(BREAK_PACE.toNanos());
        }
        open.clear();
    }

    private void acceptAll() {
        while (!server.isClosed()) {
            try {
                relay(server.accept());
            } catch (IOException closed) {
                // The loop ends with the test.
            }
        }
    }

    private synchronized void relay(Socket client) {
        try {
            Socket broker = new Socket(InetAddress.getLoopbackAddress(), brokerPort);
            open.addAll(List.of(client, broker));
            Thread.startVirtualThread(() -> pass(client, broker));
            Thread.startVirtualThread(() -> pass(broker, client));
        } catch (IOException refused) {
            end(client);
        }
    }

    private static void pass(Socket from, Socket to) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException ended) {
            // Both sides see their connection break.
        }
    }

    private static void end(Socket socket) {
        try {
            socket.close();
        } catch (IOException alreadyBroken) {
            // It is closed either way.
        }
    }

    @Override
    public synchronized void close() throws IOException {
        server.close();
        open.forEach(OneAddress::end);
    }
}
