package io.ottla.compat.budget;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * An application of stock clients beside a flood. Its transactional id and its groups exist before the flood. Each
 * round starts all its clients anew, so the broker gets new producers and new members.
 */
final class Neighbours {
    private static final String TOPIC = "neighbours";

    private final Target target;
    private int rounds;

    Neighbours(Target target) {
        this.target = target;
        Clients.createTopic(target, TOPIC, 1, Map.of());
    }

    /** Writes two records, and checks that each group reads them and nothing else. */
    void work() {
        rounds++;
        try (Producer<String, String> producer = Clients.producer(target, Map.of())) {
            producer.send(new ProducerRecord<>(TOPIC, "plain " + rounds));
        }
        try (Producer<String, String> producer = Clients.producer(target, Map.of("transactional.id", TOPIC))) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(TOPIC, "committed " + rounds));
            producer.commitTransaction();
        }
        for (String protocol : List.of("classic", "consumer")) {
            Map<String, Object> settings = Map.of(
                    "group.id",
                    protocol,
                    "group.protocol",
                    protocol,
                    "auto.offset.reset",
                    "earliest",
                    "isolation.level",
                    "read_committed",
                    "fetch.max.wait.ms",
                    10);
            try (Consumer<String, String> consumer = Clients.consumer(target, settings)) {
                consumer.subscribe(List.of(TOPIC));
                assertThat(Clients.poll(consumer, 2))
                        .extracting(ConsumerRecord::value)
                        .containsExactly("plain " + rounds, "committed " + rounds);
                consumer.commitSync();
            }
        }
    }
}
