package io.ottla.junit.manual;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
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
            // A rebalance brings partitions that are not paused. Their records must come again later.
            ConsumerRecords<String, String> early = consumer.poll(Duration.ofMillis(100));
            for (TopicPartition partition : early.partitions()) {
                consumer.seek(partition, early.records(partition).getFirst().offset());
            }
            consumer.pause(early.partitions());
        }
        work.get();
        consumer.commitSync(records.nextOffsets());
        consumer.resume(consumer.paused());
    }

    static void sendClick(Producer<String, String> producer, String click, Queue<Exception> failures) {
        producer.send(new ProducerRecord<>("clicks", click), (metadata, failure) -> {
            if (failure != null) {
                failures.add(failure);
            }
        });
    }
}
