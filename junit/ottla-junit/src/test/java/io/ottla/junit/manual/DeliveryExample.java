package io.ottla.junit.manual;

import static io.ottla.junit.manual.ClientsExample.producerSettings;

import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;

/** One turn of a consumer's loop, for each guarantee of delivery. */
@SuppressWarnings("FutureReturnValueIgnored") // A failed send fails the commit.
final class DeliveryExample {
    private DeliveryExample() {}

    static void atLeastOnce(Consumer<String, String> consumer, Handler handler) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(1));
        records.forEach(handler::handle);
        consumer.commitSync();
    }

    static void runUntilStopped(Consumer<String, String> consumer, Handler handler, AtomicBoolean isStopping) {
        try (consumer) {
            while (!isStopping.get()) {
                atLeastOnce(consumer, handler);
            }
        }
    }

    static void atMostOnce(Consumer<String, String> consumer, Handler handler) {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(1));
        consumer.commitSync();
        records.forEach(handler::handle);
    }

    static Producer<String, String> transactionalProducer(String bootstrapServers, String instance) {
        Properties settings = producerSettings(bootstrapServers);
        settings.put("transactional.id", "billing-" + instance);
        Producer<String, String> producer = new KafkaProducer<>(settings);
        try {
            producer.initTransactions();
        } catch (RuntimeException failure) {
            // An open producer would keep trying, and could later lock out the producer that replaces it.
            producer.close(Duration.ZERO);
            throw failure;
        }
        return producer;
    }

    static void exactlyOnce(
            Consumer<String, String> consumer, Producer<String, String> producer, UnaryOperator<String> toInvoice) {
        ConsumerRecords<String, String> orders = consumer.poll(Duration.ofSeconds(1));
        if (orders.isEmpty()) {
            return;
        }
        producer.beginTransaction();
        for (ConsumerRecord<String, String> order : orders) {
            producer.send(new ProducerRecord<>("invoices", order.key(), toInvoice.apply(order.value())));
        }
        producer.sendOffsetsToTransaction(orders.nextOffsets(), consumer.groupMetadata());
        producer.flush();
        producer.commitTransaction();
    }
}
