import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The part that the tests of all projects share. */
final class Greetings {
    static final String TOPIC = "greetings";
    static final List<String> SENT = List.of("hello gzip", "hello snappy", "hello lz4", "hello zstd");

    private Greetings() {}

    /** Sends a word with each codec, and expects {@link #SENT} back. The topic makes the broker unpack each batch. */
    static void pass(String servers, String word) throws Exception {
        Map<String, Object> keys = new HashMap<>(Map.of("bootstrap.servers", servers, "auto.offset.reset", "earliest"));
        try (Admin admin = Admin.create(keys)) {
            NewTopic topic = new NewTopic(TOPIC, 1, (short) 1).configs(Map.of("compression.type", "uncompressed"));
            admin.createTopics(List.of(topic)).all().get();
        }
        for (String codec : List.of("gzip", "snappy", "lz4", "zstd")) {
            keys.put("compression.type", codec);
            try (var producer = new KafkaProducer<>(keys, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>(TOPIC, word + " " + codec)).get();
            }
        }
        try (var consumer = new KafkaConsumer<>(keys, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(TOPIC, 0)));
            List<String> read = new ArrayList<>();
            while (read.size() < SENT.size()) {
                consumer.poll(Duration.ofSeconds(1)).forEach(record -> read.add(record.value()));
            }
            assertEquals(SENT, read);
        }
    }
}
