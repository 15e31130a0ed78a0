package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Share groups and the transactions of producers. */
class QueueIsolationTest extends OnQueueBroker {
    private Producer<String, String> producer;

    @BeforeEach
    void writeTransactions() {
        producer = Clients.producer(broker.target(), Map.of("transactional.id", queue.name, "retry.backoff.ms", 10));
        producer.initTransactions();
        begin("first");
        producer.commitTransaction();
        begin("aborted");
        producer.abortTransaction();
        begin("second");
        producer.commitTransaction();
        begin("open");
    }

    private void begin(String value) {
        producer.beginTransaction();
        var unused = producer.send(new ProducerRecord<>(queue.name, 0, null, value));
        producer.flush();
    }

    @AfterEach
    void closeProducer() {
        producer.close();
    }

    @Test
    void committedRecordsAloneAreDeliveredIfTheGroupAsksForIt() {
        queue.set("share.isolation.level", "read_committed");
        ShareConsumer<String, String> consumer = queue.consumer(Map.of());
        assertThat(WorkQueue.next(consumer)).map(ConsumerRecord::value).containsExactly("first", "second");

        producer.commitTransaction();

        assertThat(WorkQueue.next(consumer)).map(ConsumerRecord::value).containsExactly("open");
    }

    @Test
    void allRecordsAreDeliveredUntilTheLevelChanges() {
        ShareConsumer<String, String> consumer = queue.consumer(Map.of("share.acknowledgement.mode", "explicit"));
        List<ConsumerRecord<String, String>> records = WorkQueue.next(consumer);
        assertThat(records).map(ConsumerRecord::value).containsExactly("first", "aborted", "second", "open");

        queue.set("share.isolation.level", "read_committed");
        records.forEach(record -> consumer.acknowledge(record, AcknowledgeType.RELEASE));
        consumer.commitSync();

        assertThat(WorkQueue.next(consumer)).map(ConsumerRecord::value).containsExactly("first", "second");
    }
}
