package io.ottla.broker.shard;

import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Metrics;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The shards of one broker. Each shard owns some of the broker's partitions. */
public final class Shards implements AutoCloseable {
    private static final Duration STOP_PATIENCE = Duration.ofSeconds(30);
    private static final Logger LOG = LoggerFactory.getLogger(Shards.class);

    private final List<Shard> shards;
    private final List<ShardThread> threads;
    private final ThreadLocal<SendBurst> bursts;
    private final Optional<Pulse> pulse;

    private Shards(
            List<Shard> shards, List<ShardThread> threads, ThreadLocal<SendBurst> bursts, Optional<Pulse> pulse) {
        this.pulse = pulse;
        this.shards = shards;
        this.threads = threads;
        this.bursts = bursts;
    }

    /** Creates shards without threads. For tests and simulations, which call the shards on their own thread. */
    public static Shards withoutThreads(int count, int inboxCapacity) {
        return new Shards(
                newShards(count, inboxCapacity), List.of(), ThreadLocal.withInitial(SendBurst::new), Optional.empty());
    }

    /** Starts {@code count} shards, each with its own thread. */
    public static Shards start(
            int count, int inboxCapacity, LongSupplier clockMs, Thread.UncaughtExceptionHandler onFatal) {
        return start("shard", count, inboxCapacity, clockMs, onFatal);
    }

    /** Starts shards whose threads have {@code name} in their names. */
    public static Shards start(
            String name, int count, int inboxCapacity, LongSupplier clockMs, Thread.UncaughtExceptionHandler onFatal) {
        List<Shard> shards = newShards(count, inboxCapacity);
        ThreadLocal<SendBurst> bursts = ThreadLocal.withInitial(SendBurst::new);
        List<ShardThread> threads = shards.stream()
                .map(shard -> new ShardThread(name, shard, clockMs, bursts, onFatal))
                .toList();
        Optional<Pulse> pulse = count > 1 ? Optional.of(new Pulse(name, threads)) : Optional.empty();
        pulse.ifPresent(Pulse::start);
        threads.forEach(ShardThread::start);
        return new Shards(shards, threads, bursts, pulse);
    }

    /**
     * The shard that owns a partition. The choice depends only on the topic's name, the partition's number and the
     * number of shards. So a topic that is deleted and created again keeps its shards. Each shard gets about the same
     * number of a topic's partitions.
     */
    public Shard ownerOf(String topic, int partition) {
        return shards.get(Math.floorMod(topic.hashCode() + partition, shards.size()));
    }

    /** All shards, in the order of their index. */
    public List<Shard> all() {
        return shards;
    }

    /** The calling thread's burst, which groups the messages that the thread sends to shards. */
    public SendBurst burst() {
        return bursts.get();
    }

    /** Sets whether the senders of messages may take the shard's turns. They should not while a turn may be long. */
    public void admitVisitors(Shard shard, boolean admits) {
        if (!threads.isEmpty()) {
            threads.get(shard.index()).admitVisitors(admits);
        }
    }

    /** Waits until each shard has finished the messages sent so far, or until {@code patience} is over. */
    public void awaitMessages(Duration patience) {
        CountDownLatch left = new CountDownLatch(shards.size());
        shards.forEach(shard -> shard.sendEvenIfFull(turn -> turn.atEndOfBurst(end -> left.countDown())));
        try {
            boolean unused = left.await(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Adds a gauge for the length of each inbox. */
    public void register(Metrics metrics) {
        for (Shard shard : shards) {
            metrics.gauge(
                    MetricName.of("shard_queued_messages", "shard", Integer.toString(shard.index())),
                    shard::queuedMessages);
        }
    }

    /** Begins to measure the time between turns. Returns its mean over the shards, in nanoseconds. Called once at most. */
    public LongSupplier measureIdleTime() {
        List<IdleClock> clocks =
                threads.stream().map(ShardThread::measureIdleTime).toList();
        return () -> clocks.stream()
                .mapToLong(clock -> clock.idleNs() / clocks.size())
                .sum();
    }

    /** Lets each shard handle the messages sent so far, and ends the threads. */
    @Override
    public void close() {
        pulse.ifPresent(Pulse::stop);
        threads.forEach(ShardThread::stop);
        for (ShardThread thread : threads) {
            if (!thread.awaitEnd(STOP_PATIENCE)) {
                LOG.error("A shard did not stop within {}", STOP_PATIENCE);
            }
        }
    }

    private static List<Shard> newShards(int count, int inboxCapacity) {
        return IntStream.range(0, count)
                .mapToObj(index -> new Shard(index, inboxCapacity))
                .toList();
    }
}
