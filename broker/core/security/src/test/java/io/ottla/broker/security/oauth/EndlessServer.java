package io.ottla.broker.security.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/**
 * For tests of time limits: a server whose answer never ends. It sends a byte every 20 ms, so no single read times out.
 * Serves one client, on a thread of its own.
 */
public final class EndlessServer implements AutoCloseable {
    private final ServerSocket socket;

    /** @param start the beginning of the answer */
    public EndlessServer(String start) throws IOException {
        socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        Thread.ofVirtual().start(() -> answer(start));
    }

    private void answer(String start) {
        try (Socket client = socket.accept()) {
            client.getOutputStream().write(start.getBytes(UTF_8));
            while (true) {
                client.getOutputStream().write('a');
                Thread.sleep(20);
            }
        } catch (IOException | InterruptedException e) {
            // The client has closed the connection.
        }
    }

    public String address(String path) {
        return "http://127.0.0.1:" + socket.getLocalPort() + path;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
