package io.ottla.bench.load;

import io.ottla.wire.api.ApiKey;
import io.ottla.wire.batch.RecordBatch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Produces to all nodes of a cluster at a fixed rate, and reads each batch twice, as two groups do. All work is
 * done by the calling thread, which never spins.
 */
public final class ClusterLoad implements Closeable {
    private static final int GROUPS = 2;

    private static final long TICK_MS = 1;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The time that batches may still wait for a connection after the end of a load. */
    private static final Duration OVERTIME = Duration.ofSeconds(1);

    private final Endpoints endpoints;
    private final BrokerClient.Topic topic;
    private final Producers producers;
    private final ByteBuffer batch;
    private final Random keys = new Random(1);
    private final Selector selector;
    private final List<NodeWriter> writers = new ArrayList<>();
    private Arrivals arrivals = new Arrivals(System.nanoTime(), 0, PATIENCE);
    private long read;

    /** @param topic an empty topic */
    public ClusterLoad(Endpoints endpoints, BrokerClient.Topic topic, Producers producers) throws IOException {
        this.endpoints = endpoints;
        this.topic = topic;
        this.producers = producers;
        batch = producers.batch();
        selector = Selector.open();
    }

    public BrokerClient.Topic topic() {
        return topic;
    }

    public Producers producers() {
        return producers;
    }

    /** Connects, and passes a batch through each partition. */
    public void start() throws IOException {
        int nodes = endpoints.nodes().size();
        for (int i = 0; i < producers.count * nodes; i++) {
            writers.add(writer(i / nodes, i % nodes));
        }
        for (int i = 0; i < GROUPS * nodes; i++) {
            Caller caller = new Caller(endpoints.connect(i % nodes), selector, ApiKey.FETCH, NodeReader.VERSION);
            new NodeReader(topic, caller, this::arrived).start(endpoints.ledBy(i % nodes, topic));
        }
        for (int partition = 0; partition < topic.partitions(); partition++) {
            writers.get(partition % nodes).add(System.nanoTime());
        }
        drain();
    }

    /** Each producer begins at another partition. */
    private NodeWriter writer(int producer, int node) throws IOException {
        List<Caller> callers = new ArrayList<>();
        for (int i = 0; i < producers.connectionsToANode; i++) {
            callers.add(new Caller(endpoints.connect(node), selector, ApiKey.PRODUCE, NodeWriter.VERSION));
        }
        int[] led = endpoints.ledBy(node, topic);
        int[] partitions = IntStream.range(0, led.length)
                .map(i -> led[(producer + i) % led.length])
                .toArray();
        return new NodeWriter(topic, partitions, callers, batch, producers.lingerNanos);
    }

    private void arrived(RecordBatch fetched) {
        read++;
        arrivals.add(TimedBatch.dueNanos(fetched), System.nanoTime());
    }

    /**
     * Offers a load, and returns when all that was sent is acknowledged and read.
     *
     * @param leadIn the time before latencies count
     * @param limit the load ends early once its 99th percentile is sure to reach this
     */
    public Arrivals offer(double megabytesPerSecond, Duration leadIn, Duration measured, Duration limit)
            throws IOException {
        double batchesPerSecond = megabytesPerSecond * 1e6 / batch.remaining();
        RateSchedule schedule = new RateSchedule(System.nanoTime(), batchesPerSecond, 1);
        long first = (long) (batchesPerSecond * leadIn.toMillis() / 1e3);
        long end = first + (long) Math.ceil(batchesPerSecond * measured.toMillis() / 1e3);
        arrivals = new Arrivals(schedule.dueNanos(0, first), (end - first) * GROUPS, limit);
        long deadlineNanos = schedule.dueNanos(0, end) + OVERTIME.toNanos();
        long next = 0;
        while ((next < end || !isDrained()) && !arrivals.isHopeless() && System.nanoTime() - deadlineNanos < 0) {
            next = addDue(schedule, next, end);
            serve();
        }
        writers.forEach(NodeWriter::dropWaiting);
        drain();
        return arrivals;
    }

    /** @param sentShare the part of the due batches that the cluster had taken at the end */
    public record Carried(Arrivals arrivals, double sentShare) {}

    /** Offers a load without a pause until {@code isOver}, and returns when all that was sent is acknowledged and read. */
    public Carried offerUntil(double megabytesPerSecond, BooleanSupplier isOver) throws IOException {
        RateSchedule schedule = new RateSchedule(System.nanoTime(), megabytesPerSecond * 1e6 / batch.remaining(), 1);
        arrivals = new Arrivals(schedule.dueNanos(0, 0), Long.MAX_VALUE, PATIENCE);
        long sentBefore = sent();
        long next = 0;
        do {
            next = addDue(schedule, next, Long.MAX_VALUE);
            serve();
        } while (!isOver.getAsBoolean());
        writers.forEach(NodeWriter::dropWaiting);
        drain();
        return new Carried(arrivals, (double) (sent() - sentBefore) / next);
    }

    /** Hands the due batches to the writers, and returns the number of the next one. */
    private long addDue(RateSchedule schedule, long first, long end) {
        long nowNanos = System.nanoTime();
        int nodes = endpoints.nodes().size();
        long next = first;
        for (; next < end && schedule.dueNanos(0, next) - nowNanos <= 0; next++) {
            writers.get(keys.nextInt(producers.count) * nodes + Math.floorMod(next, nodes))
                    .add(schedule.dueNanos(0, next));
        }
        return next;
    }

    private void serve() throws IOException {
        long nowNanos = System.nanoTime();
        writers.forEach(writer -> writer.send(nowNanos));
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
        return sent() / 1e6 * batch.remaining();
    }

    @Override
    public void close() throws IOException {
        Caller.closeAll(selector);
    }
}
