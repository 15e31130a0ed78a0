package io.ottla.junit.manual;

import static io.ottla.wire.api.ApiKey.PRODUCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.testing.Fault;
import io.ottla.broker.testing.OttlaControl;
import io.ottla.junit.BootstrapServers;
import io.ottla.junit.ClientProperties;
import io.ottla.junit.OttlaTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Slow work keeps its consumer in the group, and a slow broker fills only a bounded buffer. */
@Tag("full")
@Timeout(120)
@OttlaTest(topics = {"orders:1", "clicks:1"})
class BackpressureTest {
    @Test
    void aConsumerRejoinsDuringSlowWorkAndSkipsNoRecord(
            OttlaControl kafka, @BootstrapServers String bootstrap, Producer<String, String> shop) throws Exception {
        ClientsExample.sendOrder(shop, "ann", "slow");
        CompletableFuture<Void> isWorking = new CompletableFuture<>();
        List<String> handled = new CopyOnWriteArrayList<>();

        try (WatchedConsumer consumer = new WatchedConsumer(bootstrap);
                ExecutorService worker = Executors.newSingleThreadExecutor()) {
            consumer.subscribe(List.of("orders"));
            while (!handled.contains("next")) {
                BackpressureExample.withSlowWork(consumer, worker, record -> {
                    if (isWorking.complete(null)) {
                        var _ = shop.send(new ProducerRecord<>("orders", "next"));
                        kafka.group("billing").expireMembers();
                        consumer.hasPolledNext.orTimeout(1, TimeUnit.MINUTES).join();
                    }
                    handled.add(record.value());
                });
            }
        }

        assertThat(handled).startsWith("slow").containsOnlyOnce("next");
        kafka.group("billing").awaitCaughtUp();
    }

    @Test
    void aProducerWithAFullBufferFailsItsSends(
            OttlaControl kafka,
            @ClientProperties({"buffer.memory=65536", "max.block.ms=100"}) Producer<String, String> producer)
            throws Exception {
        Fault slowBroker = kafka.on(PRODUCE).topic("clicks").delay(Duration.ofMinutes(1));
        Queue<Exception> failures = new ConcurrentLinkedQueue<>();

        // The first sends may fail too, while the producer still asks for the topic's partitions.
        while (failures.stream().noneMatch(BufferExhaustedException.class::isInstance)) {
            BackpressureExample.sendClick(producer, "x".repeat(10_000), (click, failure) -> failures.add(failure));
        }

        slowBroker.awaitHit();
        slowBroker.remove();
        producer.flush();
        assertThat(kafka.topic("clicks").records()).hasSizeBetween(1, 6);
    }

    /** Tells when a poll has returned the record "next". */
    private static final class WatchedConsumer extends KafkaConsumer<String, String> {
        private final CompletableFuture<Void> hasPolledNext = new CompletableFuture<>();

        WatchedConsumer(String bootstrap) {
            super(
                    Map.of(
                            "bootstrap.servers", bootstrap,
                            "group.id", "billing",
                            "auto.offset.reset", "earliest",
                            "enable.auto.commit", "false",
                            "heartbeat.interval.ms", "100"),
                    new StringDeserializer(),
                    new StringDeserializer());
        }

        @Override
        public ConsumerRecords<String, String> poll(Duration timeout) {
            ConsumerRecords<String, String> records = super.poll(timeout);
            for (ConsumerRecord<String, String> record : records) {
                if (record.value().equals("next")) {
                    hasPolledNext.complete(null);
                }
            }
            return records;
        }
    }
}
