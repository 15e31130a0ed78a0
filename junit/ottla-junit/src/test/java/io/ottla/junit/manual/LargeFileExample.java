package io.ottla.junit.manual;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** A file travels through a shared store, and its record has only the file's name there. */
final class LargeFileExample {
    private LargeFileExample() {}

    static void sendFile(Producer<String, String> producer, Path store, String customer, Path file)
            throws IOException, ExecutionException, InterruptedException {
        String reference = UUID.randomUUID().toString();
        Files.copy(file, store.resolve(reference));
        producer.send(new ProducerRecord<>("scans", customer, reference)).get();
    }

    static Path fileOf(ConsumerRecord<String, String> record, Path store) {
        // Parsing refuses a value such as "../secret".
        return store.resolve(UUID.fromString(record.value()).toString());
    }
}
