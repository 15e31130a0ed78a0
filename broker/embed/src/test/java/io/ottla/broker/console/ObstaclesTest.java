package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.node.Traffic;
import io.ottla.broker.status.lag.Obstacles;
import io.ottla.storage.TopicPartition;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the console's first look says about a group that has lost members. */
@Tag("full")
@Timeout(120)
class ObstaclesTest {
    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void threeLossesNameARecordThatWasWaiting(String protocol) throws Exception {
        Settings settings = Settings.builder()
                .listen("localhost", 0)
                .temporaryData()
                .set("offsets.topic.num.partitions", "1")
                .set("group.initial.rebalance.delay.ms", "0")
                .set("group.consumer.assignment.interval.ms", "0")
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            produce(broker);
            lose(broker, protocol, 2);
            assertThat(firstLook(broker)).isEmpty();
            lose(broker, protocol, 1);
            assertThat(firstLook(broker)).containsExactly(new Obstacles.Obstacle(new TopicPartition("t", 0), 0, 3));

            Traffic.commit(broker, "g", 1);
            assertThat(firstLook(broker)).as("after progress").isEmpty();
            lose(broker, protocol, 3);
            assertThat(firstLook(broker)).as("without lag").isEmpty();
            produce(broker);
            assertThat(firstLook(broker))
                    .as("with a record from after the losses")
                    .isEmpty();
            lose(broker, protocol, 3);
            assertThat(firstLook(broker)).extracting(Obstacles.Obstacle::offset).containsExactly(1L);
        }
    }

    private static void produce(Ottla broker) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", broker.bootstrapServers());
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("t", "poison")).get();
        }
    }

    private static void lose(Ottla broker, String protocol, int members) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "group.id",
                "g",
                "group.protocol",
                protocol,
                "enable.auto.commit",
                false,
                "fetch.max.wait.ms",
                10);
        for (int lost = 0; lost < members; lost++) {
            try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
                consumer.subscribe(List.of("t"));
                while (consumer.assignment().isEmpty()) {
                    consumer.poll(Duration.ofMillis(10));
                }
            }
        }
    }

    private static List<Obstacles.Obstacle> firstLook(Ottla broker) throws IOException {
        try (Census census = CensusTest.census(broker)) {
            return census.take(System.currentTimeMillis()).groups().get("g").obstacles();
        }
    }
}
