package io.ottla.bench.limit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import org.HdrHistogram.Histogram;

/**
 * Measures the shortest time in which any broker could answer a client on this machine. Two threads exchange messages
 * over a connection, and do nothing else. The messages are as long as a small produce request and its answer.
 */
final class RoundTrips {
    private static final int REQUEST_BYTES = 250;
    private static final int ANSWER_BYTES = 80;

    private RoundTrips() {}

    static Histogram take(int count) throws IOException {
        Histogram nanos = new Histogram(3);
        try (ServerSocketChannel server =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            Thread.ofPlatform().daemon().start(() -> answerAll(server));
            try (End client = new End(SocketChannel.open(server.getLocalAddress()))) {
                for (int i = 0; i < count; i++) {
                    long startNanos = System.nanoTime();
                    client.send(REQUEST_BYTES);
                    client.receive(ANSWER_BYTES);

                    nanos.recordValue(System.nanoTime() - startNanos);
                }
            }
        }
        return nanos;
    }

    private static void answerAll(ServerSocketChannel server) {
        try (End end = new End(server.accept())) {
            while (true) {
                end.receive(REQUEST_BYTES);
                end.send(ANSWER_BYTES);
            }
        } catch (IOException e) {
            // The client has closed the connection after its last round trip.
        }
    }
}
