package io.ottla.bench.limit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the floor of the production case. Three threads stand for the nodes, and pass the messages of one record
 * after the other, without protocol or encryption. The calling thread stands for the clients, and does not count.
 *
 * <pre>
 *   producer ── record ──► leader ── record ──► 2 followers     each node appends it: 3 writes to files
 *                          leader ◄── fetch ─── 2 followers
 *   producer ◄── answer ── leader ── record ──► 2 consumers     7 writes to sockets by the nodes
 *                          leader ◄── fetch ─── 2 consumers
 * </pre>
 *
 * The rate matters: a thread that has slept for milliseconds wakes up slowly, and with cold caches.
 */
final class Replication implements AutoCloseable {
    static final int RECORD_BYTES = 1_100;

    private static final int SMALL_BYTES = 100;
    private static final int PARTITIONS = 100;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final List<Connection> connections = new ArrayList<>();
    private final List<FileChannel> files = new ArrayList<>();
    private final Connection producer;
    private final List<Connection> followers;
    private final List<Connection> consumers;
    private final Path folder;

    private record Connection(End leader, End other) {}

    /** The part of one node in the way of a record. */
    private interface Part {
        void pass(FileChannel log) throws IOException;
    }

    /** @param folder for the logs, which {@link #close} deletes */
    Replication(Path folder) throws IOException {
        this.folder = folder;
        producer = connect();
        followers = List.of(connect(), connect());
        consumers = List.of(connect(), connect());
    }

    /** Passes records at a fixed rate. Returns the CPU time of all three nodes for a record, in µs. */
    double pass(int records, int recordsPerSecond) throws IOException {
        List<CompletableFuture<Long>> cpuNanos = new ArrayList<>();
        cpuNanos.add(startNode(records, this::lead));
        for (Connection follower : followers) {
            cpuNanos.add(startNode(records, log -> follow(follower.other(), log)));
        }
        long startNanos = System.nanoTime();
        for (long record = 0; record < records; record++) {
            LockSupport.parkNanos(startNanos + record * 1_000_000_000 / recordsPerSecond - System.nanoTime());
            produceAndConsume();
        }
        return cpuNanos.stream().mapToLong(CompletableFuture::join).sum() / 1e3 / records;
    }

    /** The size of all nodes' logs. */
    long storedBytes() throws IOException {
        long bytes = 0;
        for (FileChannel file : files) {
            bytes += file.size();
        }
        return bytes;
    }

    private void produceAndConsume() throws IOException {
        producer.other().send(RECORD_BYTES);
        producer.other().receive(SMALL_BYTES);
        for (Connection consumer : consumers) {
            consumer.other().receive(RECORD_BYTES);
            consumer.other().send(SMALL_BYTES);
        }
    }

    private void lead(FileChannel log) throws IOException {
        log.write(producer.leader().receive(RECORD_BYTES));
        sendRecord(followers);
        awaitFetches(followers);
        producer.leader().send(SMALL_BYTES);
        sendRecord(consumers);
        awaitFetches(consumers);
    }

    private static void sendRecord(List<Connection> readers) throws IOException {
        for (Connection reader : readers) {
            reader.leader().send(RECORD_BYTES);
        }
    }

    private static void awaitFetches(List<Connection> readers) throws IOException {
        for (Connection reader : readers) {
            reader.leader().receive(SMALL_BYTES);
        }
    }

    private static void follow(End toLeader, FileChannel log) throws IOException {
        log.write(toLeader.receive(RECORD_BYTES));
        toLeader.send(SMALL_BYTES);
    }

    /** Starts a node with new logs. The result is the CPU time of its thread, in ns. */
    private CompletableFuture<Long> startNode(int records, Part part) throws IOException {
        List<FileChannel> logs = new ArrayList<>();
        for (int partition = 0; partition < PARTITIONS; partition++) {
            logs.add(Transfers.temporaryFile(folder));
        }
        files.addAll(logs);
        return CompletableFuture.supplyAsync(
                () -> runNode(records, part, logs), Thread.ofPlatform().daemon()::start);
    }

    private long runNode(int records, Part part, List<FileChannel> logs) {
        long startNanos = THREADS.getCurrentThreadCpuTime();
        try {
            for (int record = 0; record < records; record++) {
                part.pass(logs.get(record % PARTITIONS));
            }
        } catch (IOException e) {
            // Otherwise the other threads would wait for this node forever.
            disconnect();
            throw new UncheckedIOException(e);
        }
        return THREADS.getCurrentThreadCpuTime() - startNanos;
    }

    private Connection connect() throws IOException {
        try (ServerSocketChannel server =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            End other = new End(SocketChannel.open(server.getLocalAddress()));
            connections.add(new Connection(new End(server.accept()), other));
            return connections.getLast();
        }
    }

    private void disconnect() {
        try {
            for (Connection connection : connections) {
                connection.leader().close();
                connection.other().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        disconnect();
        for (FileChannel file : files) {
            file.close();
        }
    }
}
