package io.ottla.junit.manual;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A first producer and a first consumer. */
final class ClientsExample {
    private ClientsExample() {}

    static Properties producerSettings(String bootstrapServers) {
        Properties settings = new Properties();
        settings.put("bootstrap.servers", bootstrapServers);
        settings.put("key.serializer", StringSerializer.class);
        settings.put("value.serializer", StringSerializer.class);
        return settings;
    }

    static RecordMetadata sendOrder(Producer<String, String> producer, String customer, String order)
            throws ExecutionException, InterruptedException {
        return producer.send(new ProducerRecord<>("orders", customer, order)).get();
    }

    static Consumer<String, String> join(String bootstrapServers, String group, String... topics) {
        Properties settings = new Properties();
        settings.put("bootstrap.servers", bootstrapServers);
        settings.put("key.deserializer", StringDeserializer.class);
        settings.put("value.deserializer", StringDeserializer.class);
        settings.put("group.id", group);
        settings.put("auto.offset.reset", "earliest");
        settings.put("enable.auto.commit", "false");
        settings.put("isolation.level", "read_committed");
        Consumer<String, String> consumer = new KafkaConsumer<>(settings);
        consumer.subscribe(List.of(topics));
        return consumer;
    }

    public static void main(String[] args) throws ExecutionException, InterruptedException {
        String bootstrapServers = args[0];
        try (Producer<String, String> producer = new KafkaProducer<>(producerSettings(bootstrapServers))) {
            sendOrder(producer, "ann", "{\"item\":\"pear\",\"count\":3}");
        }
        try (Consumer<String, String> consumer = join(bootstrapServers, "billing", "orders")) {
            while (true) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
                    System.out.println(record.key() + " orders " + record.value());
                }
                consumer.commitSync();
            }
        }
    }
}
