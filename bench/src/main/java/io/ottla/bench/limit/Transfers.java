package io.ottla.bench.limit;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Measures the CPU time for moving bytes between a connection and a file, as a broker does. The results are in ms for
 * each MB. No broker can need less.
 */
final class Transfers {
    /** The size of one write to the file, such as eight batches of 64 KB that have arrived together. */
    private static final int APPENDED_BYTES = 512 * 1024;

    private static final int SENT_BYTES = 1 << 20;
    private static final int CACHED_BYTES = 256 << 20;
    private static final double NANOS_PER_MS = 1e6;
    private static final double BYTES_PER_MB = 1e6;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private Transfers() {}

    /** Receives {@code bytes} and appends them to a file, as for a produce request. */
    static double append(Path folder, long bytes) throws IOException {
        try (FileChannel file = temporaryFile(folder);
                SocketChannel connection = connect(sender -> write(sender, bytes))) {
            ByteBuffer buffer = ByteBuffer.allocateDirect(APPENDED_BYTES);
            long startNanos = THREADS.getCurrentThreadCpuTime();
            while (file.position() < bytes) {
                if (connection.read(buffer) < 0) {
                    throw new EOFException("the other end has closed the connection");
                }
                if (!buffer.hasRemaining() || file.position() + buffer.position() == bytes) {
                    file.write(buffer.flip());
                    buffer.clear();
                }
            }
            return msPerMb(startNanos, bytes);
        }
    }

    /** Sends {@code bytes} out of the page cache, as for fetch requests. */
    static double send(Path folder, long bytes) throws IOException {
        try (FileChannel file = temporaryFile(folder);
                SocketChannel connection = connect(Transfers::readAll)) {
            fill(file);
            long startNanos = THREADS.getCurrentThreadCpuTime();
            long sent = 0;
            while (sent < bytes) {
                sent += file.transferTo(sent % CACHED_BYTES, Math.min(SENT_BYTES, bytes - sent), connection);
            }
            return msPerMb(startNanos, sent);
        }
    }

    private static double msPerMb(long startNanos, long bytes) {
        return (THREADS.getCurrentThreadCpuTime() - startNanos) / NANOS_PER_MS / (bytes / BYTES_PER_MB);
    }

    static FileChannel temporaryFile(Path folder) throws IOException {
        return FileChannel.open(
                Files.createTempFile(folder, "limit", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    private static void fill(FileChannel file) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocateDirect(SENT_BYTES);
        while (file.position() < CACHED_BYTES) {
            file.write(buffer.clear());
        }
    }

    /** Uses the connection at its other end, on a thread of its own. */
    private interface OtherEnd {
        void use(SocketChannel connection) throws IOException;
    }

    private static SocketChannel connect(OtherEnd other) throws IOException {
        try (ServerSocketChannel server =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            SocketChannel connection = SocketChannel.open(server.getLocalAddress());
            SocketChannel accepted = server.accept();
            Thread.ofPlatform().daemon().start(() -> {
                try (accepted) {
                    other.use(accepted);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
            return connection;
        }
    }

    private static void write(SocketChannel connection, long bytes) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocateDirect(APPENDED_BYTES);
        long left = bytes;
        while (left > 0) {
            buffer.clear().limit((int) Math.min(left, buffer.capacity()));
            left -= connection.write(buffer);
        }
    }

    private static void readAll(SocketChannel connection) throws IOException {
        ByteBuffer buffer = ByteBuffer.allocateDirect(SENT_BYTES);
        while (connection.read(buffer.clear()) >= 0) {
            // The bytes are only read, not used.
        }
    }
}
