package io.ottla.bench.load;

import io.ottla.wire.api.ApiKey;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;

/**
 * Produces to all nodes of a cluster at a fixed rate over TLS, and reads each batch twice, as two groups do. All work is
 * done by the calling thread, which never spins.
 */
public final class ClusterLoad implements Closeable {
    private static final int GROUPS = 2;

    /** Each has a connection of its own, since Kafka serves the requests of a connection one after the other. */
    private static final int REQUESTS_TO_A_NODE = 8;

    private static final long TICK_MS = 1;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The time that batches may still wait for a connection after the end of a load. */
    private static final Duration OVERTIME = Duration.ofSeconds(1);

    private final Selector selector;
    private final List<NodeWriter> writers = new ArrayList<>();
    private Arrivals arrivals = new Arrivals(System.nanoTime(), 0, PATIENCE);
    private long read;

    public ClusterLoad() throws IOException {
        selector = Selector.open();
    }

    /**
     * Connects, and passes a batch through each partition.
     *
     * @param nodes they lead the partitions in turn
     * @param topic an empty topic
     */
    public void start(List<InetSocketAddress> nodes, SSLContext tls, BrokerClient.Topic topic) throws IOException {
        for (int node = 0; node < nodes.size(); node++) {
            int[] partitions = Connections.partitionsOf(node, nodes.size(), topic.partitions());
            List<Caller> callers = new ArrayList<>();
            for (int i = 0; i < REQUESTS_TO_A_NODE; i++) {
                callers.add(
                        new Caller(new TlsLink(nodes.get(node), tls), selector, ApiKey.PRODUCE, NodeWriter.VERSION));
            }
            writers.add(new NodeWriter(topic, partitions, callers));
            for (int group = 0; group < GROUPS; group++) {
                Caller caller =
                        new Caller(new TlsLink(nodes.get(node), tls), selector, ApiKey.FETCH, NodeReader.VERSION);
                new NodeReader(topic, caller, this::arrived).start(partitions);
            }
        }
        for (int partition = 0; partition < topic.partitions(); partition++) {
            writers.get(partition % writers.size()).add(System.nanoTime());
        }
        drain();
    }

    private void arrived(long dueNanos) {
        read++;
        arrivals.add(dueNanos, System.nanoTime());
    }

    /**
     * Offers a load, and returns when all that was sent is acknowledged and read.
     *
     * @param leadIn the time before latencies count
     * @param limit the load ends early once its 99th percentile is sure to reach this
     */
    public Arrivals offer(double megabytesPerSecond, Duration leadIn, Duration measured, Duration limit)
            throws IOException {
        double batchesPerSecond = megabytesPerSecond * 1e6 / TimedBatch.BYTES;
        RateSchedule schedule = new RateSchedule(System.nanoTime(), batchesPerSecond, 1);
        long first = (long) (batchesPerSecond * leadIn.toMillis() / 1e3);
        long end = first + (long) Math.ceil(batchesPerSecond * measured.toMillis() / 1e3);
        arrivals = new Arrivals(schedule.dueNanos(0, first), (end - first) * GROUPS, limit);
        long deadlineNanos = schedule.dueNanos(0, end) + OVERTIME.toNanos();
        long next = 0;
        while ((next < end || !isDrained()) && !arrivals.isHopeless() && System.nanoTime() - deadlineNanos < 0) {
            long nowNanos = System.nanoTime();
            for (; next < end && schedule.dueNanos(0, next) - nowNanos <= 0; next++) {
                writers.get(Math.floorMod(next, writers.size())).add(schedule.dueNanos(0, next));
            }
            serve();
        }
        writers.forEach(NodeWriter::dropWaiting);
        drain();
        return arrivals;
    }

    private void serve() throws IOException {
        writers.forEach(NodeWriter::send);
        selector.select(key -> ((Caller) key.attachment()).serve(), TICK_MS);
    }

    private void drain() throws IOException {
        long deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
        while (!isDrained()) {
            if (System.nanoTime() - deadlineNanos > 0) {
                throw new IllegalStateException(
                        "answers are missing; the groups have read %d of %d batches".formatted(read, sent() * GROUPS));
            }
            serve();
        }
    }

    /** True if all batches are acknowledged and read. */
    public boolean isDrained() {
        return read == sent() * GROUPS && writers.stream().allMatch(NodeWriter::isDrained);
    }

    private long sent() {
        return writers.stream().mapToLong(NodeWriter::sent).sum();
    }

    /** The size of all batches that were sent. */
    public double megabytes() {
        return sent() / 1e6 * TimedBatch.BYTES;
    }

    @Override
    public void close() throws IOException {
        try (selector) {
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
        }
    }
}
