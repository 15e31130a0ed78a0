package io.ottla.junit;

import io.ottla.broker.testing.OttlaControl;
import io.ottla.broker.testing.StoredRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** Writes and reads records for the tests of the control. */
final class Traffic {
    static final Duration POLL = Duration.ofMillis(20);

    private Traffic() {}

    static RecordMetadata send(Producer<String, String> producer, String topic, String key, String value)
            throws Exception {
        return producer.send(new ProducerRecord<>(topic, key, value)).get();
    }

    /** Polls until values arrive. The test's timeout ends the wait. */
    static List<String> next(Consumer<String, String> consumer) {
        List<String> values = new ArrayList<>();
        while (values.isEmpty()) {
            consumer.poll(POLL).forEach(record -> values.add(record.value()));
        }
        return values;
    }

    static List<String> valuesOf(OttlaControl kafka, String topic) {
        return kafka.topic(topic).records().stream()
                .map(StoredRecord::valueText)
                .toList();
    }

    static void createCompacted(Admin admin, String topic) throws Exception {
        Map<String, String> configs = Map.of("cleanup.policy", "compact", "min.compaction.lag.ms", "3600000");
        admin.createTopics(List.of(new NewTopic(topic, Optional.of(1), Optional.empty()).configs(configs)))
                .all()
                .get();
    }
}
