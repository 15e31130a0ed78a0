package io.ottla.bench.volume;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Writes a small record with {@code acks=all} to each of some partitions, ten times a second, on a thread of its own. */
final class Probe implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final long PAUSE_MS = 100;
    private static final long KEY = -2;

    /** @param failures the writes that were not acknowledged within {@link #TIMEOUT} */
    record Result(long failures, long longestWaitMs) {}

    private final List<TopicPartition> partitions;
    private final LongSupplier clock;
    private final Producer<Long, byte[]> producer;
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> rounds;
    private final AtomicLong failures = new AtomicLong();
    private final AtomicLong longestWaitNanos = new AtomicLong();

    Probe(AgedNodes nodes, List<TopicPartition> partitions) {
        this.partitions = partitions;
        clock = nodes.clock();
        producer = nodes.producer(TIMEOUT);
        // The first round waits for connections and a producer id.
        writeRound();
        longestWaitNanos.set(0);
        rounds = timer.scheduleWithFixedDelay(this::writeRound, 0, PAUSE_MS, TimeUnit.MILLISECONDS);
    }

    private void writeRound() {
        long beganNanos = System.nanoTime();
        var answers = partitions.stream()
                .map(partition -> producer.send(new ProducerRecord<>(
                        partition.topic(), partition.partition(), clock.getAsLong(), KEY, new byte[1])))
                .toList();
        producer.flush();
        longestWaitNanos.accumulateAndGet(System.nanoTime() - beganNanos, Math::max);
        failures.addAndGet(answers.stream()
                .filter(answer -> answer.state() != Future.State.SUCCESS)
                .count());
    }

    /** Ends the writes, after a last round. */
    Result end() {
        if (rounds.isDone()) {
            throw new IllegalStateException("the probe has failed", rounds.exceptionNow());
        }
        timer.close();
        writeRound();
        return new Result(failures.get(), TimeUnit.NANOSECONDS.toMillis(longestWaitNanos.get()));
    }

    @Override
    public void close() {
        timer.close();
        producer.close(Duration.ZERO);
    }
}
