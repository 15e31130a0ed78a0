package io.ottla.junit.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;

/** A retry topic and dead letters for a consumer group. */
final class RetryExample {
    private RetryExample() {}

    static void withRetries(Consumer<String, String> consumer, Producer<String, String> producer, Handler handler)
            throws ExecutionException, InterruptedException {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
            try {
                handler.handle(record);
            } catch (BadRecordException failure) {
                producer.send(retryOrDeadLetter(record, failure)).get();
            }
        }
        consumer.commitSync();
    }

    static ProducerRecord<String, String> retryOrDeadLetter(ConsumerRecord<String, String> record, Exception failure) {
        // In another topic, a header with this name would be the sender's own.
        boolean isRetry = record.topic().startsWith("billing-retry");
        Header former = isRetry ? record.headers().lastHeader("attempts") : null;
        int attempts = former == null ? 1 : Integer.parseInt(new String(former.value(), UTF_8)) + 1;
        String topic = attempts < 3 ? "billing-retry" : "billing-dead";
        var copy = new ProducerRecord<>(topic, null, record.key(), record.value(), record.headers());
        copy.headers()
                .remove("attempts")
                .add("attempts", Integer.toString(attempts).getBytes(UTF_8));
        // An error may quote the whole value, which could make the copy too large.
        copy.headers().remove("error").add("error", "%.500s".formatted(failure).getBytes(UTF_8));
        return copy;
    }
}
