package io.ottla.compat.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.OnBothTargets;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

/** A missing topic is created when a client uses it, unless the client forbids that. */
class AutoCreationTest extends OnBothTargets {

    @Test
    void aProducerCreatesATopic() throws Exception {
        String topic = uniqueTopic("auto-produced");
        try (Producer<String, String> producer = Clients.producer(target, Map.of())) {
            assertThat(producer.send(new ProducerRecord<>(topic, "v")).get().offset())
                    .isZero();
        }
        try (Admin admin = Clients.admin(target)) {
            var described = Clients.get(admin.describeTopics(List.of(topic)).allTopicNames());
            assertThat(described.get(topic).partitions()).hasSize(1);
        }
    }

    @Test
    void aConsumerCanForbidTheCreation() {
        String topic = uniqueTopic("auto-forbidden");
        try (Consumer<String, String> consumer = Clients.consumer(target, Map.of("allow.auto.create.topics", false));
                Admin admin = Clients.admin(target)) {
            assertThat(consumer.partitionsFor(topic)).isNullOrEmpty();
            assertThat(Clients.get(admin.listTopics().names())).doesNotContain(topic);
        }
    }

    @Test
    void aConsumerCreatesATopic() {
        String topic = uniqueTopic("auto-consumed");
        try (Consumer<String, String> consumer = Clients.consumer(target, Map.of("auto.offset.reset", "earliest"));
                Admin admin = Clients.admin(target)) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            Await.until(Duration.ofMinutes(1), () -> topic + " to be created", () -> {
                consumer.poll(Duration.ofMillis(100));
                return Clients.get(admin.listTopics().names()).contains(topic);
            });
        }
    }
}
