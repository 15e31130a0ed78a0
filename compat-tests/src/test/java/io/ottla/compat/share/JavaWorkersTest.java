package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.testkit.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Kafka's own share consumer at work. */
@ExtendWith(ShareCells.class)
class JavaWorkersTest extends OnQueueBroker {
    private static final Map<String, Object> EXPLICIT = Map.of("share.acknowledgement.mode", "explicit");

    @Test
    void aRecordArrivesUnchangedAndTheNextPollAcceptsIt() {
        var sent = new ProducerRecord<>(queue.name, 1, 1234L, "key", "value");
        sent.headers().add("header", new byte[] {7});
        try (Producer<String, String> producer =
                Clients.producer(broker.target(), Map.of("compression.type", "gzip"))) {
            var unused = producer.send(sent);
        }
        ShareConsumer<String, String> consumer = queue.consumer(Map.of());
        List<Exception> outcomes = new ArrayList<>();
        consumer.setAcknowledgementCommitCallback((offsets, failure) -> outcomes.add(failure));

        ConsumerRecord<String, String> got = WorkQueue.next(consumer).getFirst();

        assertThat(new ProducerRecord<>(
                        got.topic(), got.partition(), got.timestamp(), got.key(), got.value(), got.headers()))
                .isEqualTo(sent);
        Await.until(
                WorkQueue.SOON,
                () -> "the callback",
                () -> consumer.poll(WorkQueue.POLL).isEmpty() && !outcomes.isEmpty());
        assertThat(outcomes).containsOnlyNulls();
    }

    @Test
    void aClosingConsumerLeavesItsUnacknowledgedRecordsToTheNext() {
        queue.append(2);
        queue.worker().open(1);
        ShareConsumer<String, String> first = queue.consumer(EXPLICIT);
        first.acknowledge(WorkQueue.next(first).getFirst());
        first.close();

        assertThat(WorkQueue.next(queue.consumer(Map.of())))
                .map(record -> record.offset() + " x" + record.deliveryCount().orElseThrow())
                .containsExactly("1 x2");
    }

    @Test
    void aRenewedRecordStaysWithItsConsumer() {
        queue.append(1);
        ShareConsumer<String, String> consumer = queue.consumer(EXPLICIT);
        consumer.acknowledge(WorkQueue.next(consumer).getFirst(), AcknowledgeType.RENEW);

        ConsumerRecord<String, String> again = WorkQueue.next(consumer).getFirst();
        consumer.acknowledge(again);

        assertThat(again.deliveryCount()).contains((short) 1);
        assertThat(consumer.commitSync().values()).containsExactly(Optional.empty());
    }

    @Test
    void eachGroupGetsAllRecordsAlsoAfterAChangeOfItsSubscription() {
        queue.append(3);
        assertThat(queue.worker().take()).containsExactly("0-2 x1");
        try (WorkQueue other = new WorkQueue(broker)) {
            other.append(1);
            ShareConsumer<String, String> consumer = other.consumer(Map.of());
            assertThat(WorkQueue.next(consumer)).hasSize(1);

            consumer.subscribe(List.of(queue.name));

            assertThat(WorkQueue.next(consumer)).hasSize(3);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"batch_optimized", "record_limit"})
    void competingWorkersAcceptEachRecordOnce(String mode) throws Exception {
        int batches = 60;
        int total = batches * 50;
        Queue<String> accepted = new ConcurrentLinkedQueue<>();
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> workers = new ArrayList<>();
            for (int worker = 0; worker < 4; worker++) {
                var consumer = queue.consumer(Map.of(
                        "share.acknowledgement.mode", "explicit", "share.acquire.mode", mode, "max.poll.records", 70));
                workers.add(threads.submit(() -> Await.until(WorkQueue.SOON, () -> "all records", () -> {
                    work(consumer, accepted);
                    return accepted.size() >= total;
                })));
            }
            for (int batch = 0; batch < batches; batch++) {
                queue.appendTo(batch % 3, total / batches, 1);
            }
            for (Future<?> worker : workers) {
                worker.get();
            }
        }

        assertThat(accepted).hasSize(total);
        assertThat(Set.copyOf(accepted)).hasSize(total);
    }

    /** Every seventh record fails at its first delivery. */
    private static void work(ShareConsumer<String, String> consumer, Queue<String> accepted) {
        for (ConsumerRecord<String, String> record : consumer.poll(WorkQueue.POLL)) {
            if (record.offset() % 7 == 0 && record.deliveryCount().orElseThrow() == 1) {
                consumer.acknowledge(record, AcknowledgeType.RELEASE);
            } else {
                consumer.acknowledge(record);
                accepted.add(record.partition() + "@" + record.offset());
            }
        }
    }
}
