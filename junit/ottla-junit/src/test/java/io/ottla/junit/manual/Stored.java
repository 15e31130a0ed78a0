package io.ottla.junit.manual;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads what the examples have written. */
final class Stored {
    private Stored() {}

    /** Returns all committed records of a topic. Those of one partition are in their order. */
    static List<ConsumerRecord<String, String>> in(String bootstrapServers, String topic) {
        try (Consumer<String, String> reader = ClientsExample.join(bootstrapServers, "reader")) {
            reader.assign(reader.partitionsFor(topic).stream()
                    .map(info -> new TopicPartition(topic, info.partition()))
                    .toList());
            Map<TopicPartition, Long> ends = reader.endOffsets(reader.assignment());
            List<ConsumerRecord<String, String>> records = new ArrayList<>();
            while (ends.keySet().stream().anyMatch(partition -> reader.position(partition) < ends.get(partition))) {
                reader.poll(Duration.ofMillis(20)).forEach(records::add);
            }
            return records;
        }
    }
}
