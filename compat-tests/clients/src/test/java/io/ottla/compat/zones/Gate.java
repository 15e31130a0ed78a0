package io.ottla.compat.zones;

import io.ottla.testkit.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** A port that leads to a broker on this machine, and keeps the broker's responses. Once closed, it refuses connections. */
final class Gate implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ServerSocket listener = new ServerSocket(FreePorts.pick(), 0, LOOPBACK);
    private final List<Closeable> sockets = new CopyOnWriteArrayList<>(List.of(listener));
    private final List<ByteArrayOutputStream> responses = new CopyOnWriteArrayList<>();

    Gate() throws IOException {}

    int port() {
        return listener.getLocalPort();
    }

    void leadTo(int brokerPort) {
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    join(listener.accept(), brokerPort);
                }
            } catch (IOException _) {
                // The gate or the broker is gone, and clients are refused from now on.
                close();
            }
        });
    }

    private void join(Socket client, int brokerPort) throws IOException {
        sockets.add(client);
        Socket broker = new Socket(LOOPBACK, brokerPort);
        sockets.add(broker);
        var kept = new ByteArrayOutputStream();
        responses.add(kept);
        Thread.startVirtualThread(() -> copy(client, broker, OutputStream.nullOutputStream()));
        Thread.startVirtualThread(() -> copy(broker, client, kept));
    }

    private static void copy(Socket from, Socket to, OutputStream kept) {
        try (from;
                to) {
            byte[] buffer = new byte[16_384];
            for (int count; (count = from.getInputStream().read(buffer)) > 0; ) {
                kept.write(buffer, 0, count);
                to.getOutputStream().write(buffer, 0, count);
            }
        } catch (IOException _) {
            // One side has closed the connection.
        }
    }

    /** True if a response has contained the text. */
    boolean hasPassed(String text) {
        return responses.stream()
                .anyMatch(kept -> kept.toString(StandardCharsets.ISO_8859_1).contains(text));
    }

    @Override
    public void close() {
        try {
            for (Closeable socket : sockets) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
