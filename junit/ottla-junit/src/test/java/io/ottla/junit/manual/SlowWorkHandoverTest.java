package io.ottla.junit.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.junit.BootstrapServers;
import io.ottla.junit.OttlaTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A partition goes to another consumer during slow work, and its offset then belongs to that consumer. */
@Tag("full")
@Timeout(120)
@OttlaTest(topics = "orders:1")
class SlowWorkHandoverTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);

    @Test
    void theSlowConsumerDoesNotRewindTheGroup(@BootstrapServers String bootstrap, Producer<String, String> shop)
            throws Exception {
        ClientsExample.sendOrder(shop, "ann", "slow");
        AtomicBoolean isDone = new AtomicBoolean();

        // The first member by the order of client ids gets the only partition.
        try (Consumer<String, String> slow = join(bootstrap, "b");
                Consumer<String, String> successor = join(bootstrap, "a");
                ExecutorService worker = Executors.newSingleThreadExecutor()) {
            while (!isDone.get()) {
                BackpressureExample.withSlowWork(slow, worker, record -> {
                    var unused = shop.send(new ProducerRecord<>("orders", "next"));
                    List<String> handled = new ArrayList<>();
                    while (!handled.contains("next")) {
                        DeliveryExample.atLeastOnce(successor, order -> handled.add(order.value()));
                    }
                    isDone.set(true);
                });
            }

            assertThat(slow.committed(Set.of(ORDERS)).get(ORDERS).offset()).isEqualTo(2);
        }
    }

    private static Consumer<String, String> join(String bootstrap, String clientId) {
        Consumer<String, String> consumer = new KafkaConsumer<>(
                Map.of(
                        "bootstrap.servers", bootstrap,
                        "client.id", clientId,
                        "group.id", "billing",
                        "auto.offset.reset", "earliest",
                        "enable.auto.commit", "false",
                        "heartbeat.interval.ms", "100"),
                new StringDeserializer(),
                new StringDeserializer());
        consumer.subscribe(List.of("orders"));
        return consumer;
    }
}
