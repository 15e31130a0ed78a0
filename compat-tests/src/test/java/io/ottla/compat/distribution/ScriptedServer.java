package io.ottla.compat.distribution;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A server with prepared answers, for the tests of {@code ottla check}. Each connection begins with the first answer,
 * and each request gets the next one. After the last answer, the server stays silent.
 */
final class ScriptedServer implements AutoCloseable {
    private static final int REQUEST_BYTES_MAX = 1_000;

    private final ServerSocket socket;
    private final AtomicInteger connections = new AtomicInteger();
    private volatile List<byte[]> answers;

    ScriptedServer(byte[]... answers) throws IOException {
        this.socket = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        this.answers = List.of(answers);
        Thread.ofVirtual().start(this::accept);
    }

    /** Replaces the answers. Connections that are open keep the old ones. */
    void answerBy(byte[]... later) {
        answers = List.of(later);
    }

    /** The number of connections until now. */
    int connections() {
        return connections.get();
    }

    int port() {
        return socket.getLocalPort();
    }

    private void accept() {
        while (!socket.isClosed()) {
            try {
                Socket connection = socket.accept();
                // A test may replace the answers as soon as the connection is counted.
                List<byte[]> script = answers;
                connections.incrementAndGet();
                Thread.ofVirtual().start(() -> answer(connection, script));
            } catch (IOException closed) {
                return;
            }
        }
    }

    private void answer(Socket connection, List<byte[]> script) {
        try (connection) {
            InputStream in = connection.getInputStream();
            OutputStream out = connection.getOutputStream();
            byte[] request = new byte[REQUEST_BYTES_MAX];
            for (byte[] answer : script) {
                if (in.read(request) < 0) {
                    return;
                }
                out.write(answer);
            }
            while (in.read(request) >= 0) {
                // Until the client gives up.
            }
        } catch (SocketException gone) {
            // The client has closed the connection before it had read everything.
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
