package io.ottla.compat.crash;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * An idempotent producer that sends the numbers 0, 1, 2, … to each partition of a topic. It retries through every
 * restart of the broker. So the log of a partition must hold exactly these numbers, each at the offset with the same
 * number.
 */
final class Load implements AutoCloseable {
    static final int PARTITIONS = 3;

    private static final int IN_FLIGHT = 3_000;

    /** Pause between two numbers, which keeps the logs short. The test reads them whole after each restart. */
    private static final long PACE_NS = TimeUnit.MICROSECONDS.toNanos(500);

    private final Target target;
    private final String topic;
    private final Producer<String, String> producer;
    private final Semaphore room = new Semaphore(IN_FLIGHT);
    private final AtomicLongArray acknowledged = new AtomicLongArray(PARTITIONS);
    private final AtomicLong sent = new AtomicLong();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final Thread thread;
    private volatile boolean ending;
    private volatile boolean paused;

    Load(Target target, String topic, String compression) {
        this.target = target;
        this.topic = topic;
        Clients.createTopic(target, topic, PARTITIONS, Map.of());
        this.producer = Clients.producer(
                target,
                Map.of(
                        "compression.type", compression,
                        "batch.size", 2_000,
                        "delivery.timeout.ms", 300_000,
                        "max.block.ms", 300_000,
                        "reconnect.backoff.max.ms", 200,
                        "retry.backoff.max.ms", 200));
        this.thread = new Thread(this::run, "load-" + topic);
        thread.start();
    }

    private void run() {
        try {
            while (!ending) {
                if (!paused) {
                    for (int partition = 0; partition < PARTITIONS; partition++) {
                        send(partition, sent.get());
                    }
                    sent.incrementAndGet();
                }
                LockSupport.parkNanos(PACE_NS);
            }
        } catch (InterruptedException e) {
            failures.add("the producer was interrupted: " + e);
        } catch (RuntimeException e) {
            failures.add("the producer failed: " + e);
        }
    }

    private void send(int partition, long number) throws InterruptedException {
        room.acquire();
        producer.send(new ProducerRecord<>(topic, partition, null, Long.toString(number)), (metadata, error) -> {
            room.release();
            if (error != null) {
                failures.add("number " + number + " of partition " + partition + ": " + error);
            } else if (metadata.offset() != number) {
                failures.add("number " + number + " of partition " + partition + " at offset " + metadata.offset());
            } else {
                acknowledged.set(partition, number + 1);
            }
        });
    }

    /** Sends no further numbers until {@link #resume}. The producer still retries those that it has. */
    void pause() {
        paused = true;
    }

    void resume() {
        paused = false;
    }

    /** The count of numbers that every partition has acknowledged. */
    long acknowledged() {
        long least = Long.MAX_VALUE;
        for (int partition = 0; partition < PARTITIONS; partition++) {
            least = Math.min(least, acknowledged.get(partition));
        }
        return least;
    }

    /**
     * Reads every partition from its beginning, and checks that each acknowledged number is there once and in order.
     */
    void verify() {
        long[] expected = new long[PARTITIONS];
        for (int partition = 0; partition < PARTITIONS; partition++) {
            expected[partition] = acknowledged.get(partition);
        }
        try (Consumer<String, String> consumer = Clients.consumer(target, Map.of())) {
            for (int p = 0; p < PARTITIONS; p++) {
                TopicPartition partition = new TopicPartition(topic, p);
                consumer.assign(List.of(partition));
                consumer.seekToBeginning(List.of(partition));
                List<ConsumerRecord<String, String>> records = Clients.poll(consumer, Math.toIntExact(expected[p]));
                for (int i = 0; i < records.size(); i++) {
                    assertThat(records.get(i).offset()).isEqualTo(i);
                    assertThat(records.get(i).value()).isEqualTo(Long.toString(i));
                }
            }
        }
        assertThat(failures).isEmpty();
    }

    /** Stops sending, waits until all numbers are acknowledged, and verifies them. */
    void finish() throws InterruptedException {
        ending = true;
        thread.join();
        producer.flush();
        assertThat(failures).isEmpty();
        assertThat(acknowledged()).isEqualTo(sent.get());
        verify();
    }

    @Override
    public void close() {
        ending = true;
        room.release(IN_FLIGHT);
        producer.close(Duration.ZERO);
    }
}
