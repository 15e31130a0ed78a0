package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.tool.ReferenceTool;
import io.ottla.compat.tool.ToolResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With Kafka's own clients, neither a delayed topic nor a back-off lets a record come early. Kafka has neither. */
class LateDeliveryTest {
    private static final String DELAY = "ottla.delivery.delay.ms";
    private static final Map<String, Object> FROM_START =
            Map.of("auto.offset.reset", "earliest", "fetch.max.wait.ms", 50);

    @AutoClose
    private static QueueBroker broker;

    @AutoClose
    private final WorkQueue queue = new WorkQueue(broker);

    @BeforeAll
    static void start() {
        broker = QueueBroker.start(TargetKind.OTTLA);
    }

    private static void setDelay(String topic, long delayMs) {
        var change = new AlterConfigOp(new ConfigEntry(DELAY, Long.toString(delayMs)), AlterConfigOp.OpType.SET);
        Clients.get(broker.admin()
                .incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), List.of(change)))
                .all());
    }

    @Test
    void aConsumerSeesNothingOfARecordUntilItIsDue() {
        TopicPartition partition = new TopicPartition("delayed", 0);
        Clients.createTopic(broker.target(), partition.topic(), 1, Map.of(DELAY, "3600000"));
        try (Producer<String, String> producer = Clients.producer(broker.target(), Map.of())) {
            var unused = producer.send(new ProducerRecord<>(partition.topic(), 0, 1234L, "key", "value"));
        }
        try (Consumer<String, String> consumer = Clients.consumer(broker.target(), FROM_START)) {
            consumer.assign(List.of(partition));
            assertThat(consumer.endOffsets(List.of(partition))).containsEntry(partition, 0L);
            assertThat(consumer.offsetsForTimes(Map.of(partition, 0L))).containsEntry(partition, null);

            setDelay(partition.topic(), 400);
            ConsumerRecord<String, String> record = Clients.poll(consumer, 1).getFirst();
            assertThat(record.timestampType()).isEqualTo(TimestampType.LOG_APPEND_TIME);
            assertThat(System.currentTimeMillis() - record.timestamp()).isGreaterThanOrEqualTo(400);
        }
    }

    @Test
    void aShareGroupWaitsForTheDelayToo() {
        setDelay(queue.name, 300);
        ShareConsumer<String, String> worker = queue.consumer(Map.of());
        // In the second round, the worker has joined and waits.
        for (int round = 0; round < 2; round++) {
            long sentMs = System.currentTimeMillis();
            queue.append(1);
            assertThat(WorkQueue.next(worker)).hasSize(1);
            assertThat(System.currentTimeMillis() - sentMs).isGreaterThanOrEqualTo(300);
        }
    }

    @Test
    void theBackOffDoublesWithEachAttempt() {
        queue.set("ottla.share.retry.backoff.ms", "150");
        queue.append(1);
        ShareConsumer<String, String> worker = queue.consumer(Map.of("share.acknowledgement.mode", "explicit"));
        ConsumerRecord<String, String> record = WorkQueue.next(worker).getFirst();
        for (long pauseMs : List.of(150L, 300L, 600L)) {
            long releasedMs = System.currentTimeMillis();
            worker.acknowledge(record, AcknowledgeType.RELEASE);
            record = WorkQueue.next(worker).getFirst();
            // The broker's clocks count whole milliseconds.
            assertThat(System.currentTimeMillis() - releasedMs).isGreaterThanOrEqualTo(pauseMs - 2);
        }
        assertThat(record.deliveryCount()).contains((short) 4);
    }

    @Tag("long")
    @ParameterizedTest
    @CsvSource({"--topic, ottla.delivery.delay.ms=5000", "--group, ottla.share.retry.backoff.ms=5000"})
    void kafkaConfigsSetsAndShowsTheSettings(String kind, String setting) {
        configs(kind, "--alter", "--add-config", setting);
        assertThat(configs(kind, "--describe")).contains(setting);
    }

    private String configs(String kind, String... action) {
        List<String> arguments =
                new ArrayList<>(List.of("--bootstrap-server", broker.target().bootstrap(), kind, queue.name));
        arguments.addAll(List.of(action));
        ToolResult result = ReferenceTool.run("org.apache.kafka.tools.ConfigCommand", arguments);
        assertThat(result.exitCode()).as(result.toString()).isZero();
        return result.text();
    }
}
