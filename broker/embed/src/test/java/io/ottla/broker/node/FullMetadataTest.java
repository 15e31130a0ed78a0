package io.ottla.broker.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.metrics.Sample;
import io.ottla.storage.budget.StateBudget;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A broker starts on a folder whose metadata is over its budget. */
@Tag("full")
@Timeout(120)
class FullMetadataTest {
    private static final long SMALL_BYTES = 1 << 20;

    @TempDir
    private Path folder;

    @Test
    void itServesItsTopicsAndRefusesNewOnesUntilSomeAreDeleted() throws Exception {
        long storedBytes;
        try (Ottla broker = start(4 * SMALL_BYTES);
                Admin admin = Admin.create(settingsOf(broker))) {
            create(admin, "wide", 700);
            storedBytes = countedBytes(broker);
        }

        try (Ottla broker = start(SMALL_BYTES);
                Admin admin = Admin.create(settingsOf(broker));
                var producer = new KafkaProducer<>(settingsOf(broker), new StringSerializer(), new StringSerializer());
                var consumer =
                        new KafkaConsumer<>(settingsOf(broker), new StringDeserializer(), new StringDeserializer())) {
            assertThat(countedBytes(broker)).isEqualTo(storedBytes).isGreaterThan(SMALL_BYTES);
            assertThat(producer.send(new ProducerRecord<>("wide", 699, "k", "v"))
                            .get()
                            .offset())
                    .isZero();
            assertThatThrownBy(() -> create(admin, "more", 1))
                    .cause()
                    .isInstanceOf(PolicyViolationException.class)
                    .hasMessageContaining(StateBudget.KEY);
            assertThatThrownBy(() -> consumer.partitionsFor("automatic", Duration.ofSeconds(60)))
                    .hasCauseInstanceOf(PolicyViolationException.class);

            admin.deleteTopics(List.of("wide")).all().get();
            create(admin, "more", 1);
        }
    }

    private Ottla start(long budgetBytes) {
        return Ottla.start(Settings.builder()
                .listen("localhost", 0)
                .data(folder)
                .set(StateBudget.KEY, Long.toString(budgetBytes))
                .build());
    }

    private static Map<String, Object> settingsOf(Ottla broker) {
        return Map.of("bootstrap.servers", broker.bootstrapServers());
    }

    private static void create(Admin admin, String topic, int partitions) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)))
                .all()
                .get();
    }

    private static long countedBytes(Ottla broker) {
        MetricName name = MetricName.of("state_bytes", "kind", "metadata");
        return broker.metrics().snapshot().stream()
                .filter(sample -> sample.name().equals(name))
                .mapToLong(sample -> ((Sample.Level) sample).value())
                .sum();
    }
}
