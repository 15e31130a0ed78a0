package io.ottla.junit.manual;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** A consumer whose work is slow, and a producer whose broker is slow. */
@SuppressWarnings("FutureReturnValueIgnored") // The callback gets the result.
final class BackpressureExample {
    private BackpressureExample() {}

    static void withSlowWork(Consumer<String, String> consumer, ExecutorService worker, Handler handler)
            throws ExecutionException, InterruptedException {
        ConsumerRecords<String, String> records = consumer.poll(Duration.ofSeconds(1));
        Future<?> work = worker.submit(() -> records.forEach(handler::handle));
        consumer.pause(consumer.assignment());
        while (!work.isDone()) {
            // After a rebalance, newly assigned partitions return records. Rewind and pause those partitions.
            ConsumerRecords<String, String> early = consumer.poll(Duration.ofMillis(100));
            for (TopicPartition partition : early.partitions()) {
                consumer.seek(partition, early.records(partition).getFirst().offset());
            }
            consumer.pause(early.partitions());
        }
        work.get();
        consumer.commitSync();
        consumer.resume(consumer.paused());
    }

    static void sendClick(Producer<String, String> producer, String click, BiConsumer<String, Exception> onFailure) {
        producer.send(new ProducerRecord<>("clicks", click), (metadata, failure) -> {
            if (failure != null) {
                onFailure.accept(click, failure);
            }
        });
    }
}
