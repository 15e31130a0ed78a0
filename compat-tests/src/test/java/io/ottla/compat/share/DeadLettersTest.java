package io.ottla.compat.share;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Records that a group rejects, or tries too often, get a letter in its dead-letter topic. */
class DeadLettersTest extends OnQueueBroker {
    private static final String ENABLE = "errors.deadletterqueue.group.enable";

    private String target;

    @BeforeEach
    void sendARecordAndNameTheTopic() {
        target = "dlq." + queue.name;
        queue.set("errors.deadletterqueue.topic.name", target);
        try (Producer<String, String> producer =
                Clients.producer(broker.target(), Map.of("compression.type", "gzip"))) {
            var record = new ProducerRecord<>(queue.name, 1, 1234L, "key", "value");
            record.headers().add("own", new byte[] {7});
            var unused = producer.send(record);
        }
    }

    private void answer(AcknowledgeType... answers) {
        ShareConsumer<String, String> worker = queue.consumer(Map.of("share.acknowledgement.mode", "explicit"));
        for (AcknowledgeType answer : answers) {
            worker.acknowledge(WorkQueue.next(worker).getFirst(), answer);
            worker.commitSync();
        }
    }

    private ConsumerRecord<String, String> letterIn(int partition) {
        Map<String, Object> settings =
                Map.of("auto.offset.reset", "earliest", "allow.auto.create.topics", false, "fetch.max.wait.ms", 50);
        try (Consumer<String, String> consumer = Clients.consumer(broker.target(), settings)) {
            consumer.assign(List.of(new TopicPartition(target, partition)));
            return Clients.poll(consumer, 1).getFirst();
        }
    }

    private static String text(Header header) {
        return header.key().replace("__dlq.errors.", "") + "=" + new String(header.value(), UTF_8);
    }

    @Test
    void aRejectedRecordIsCopiedWithoutItsHeadersAndTimestamp() {
        Clients.createTopic(broker.target(), target, 2, Map.of(ENABLE, "true"));
        queue.set("errors.deadletterqueue.copy.record.enable", "true");
        answer(AcknowledgeType.REJECT);

        ConsumerRecord<String, String> letter = letterIn(1);
        assertThat(letter.key() + "=" + letter.value()).isEqualTo("key=value");
        assertThat(letter.timestamp()).isGreaterThan(1234);
        assertThat(letter.headers())
                .map(DeadLettersTest::text)
                .containsExactly(
                        "topic=" + queue.name,
                        "partition=1",
                        "offset=0",
                        "group=" + queue.name,
                        "delivery.count=1",
                        "message=Offset rejected by client.");
    }

    @Test
    void aRecordOutOfAttemptsGetsABareLetterInATopicThatTheBrokerCreates() {
        ConfigResource brokers = new ConfigResource(ConfigResource.Type.BROKER, "");
        var creation = new ConfigEntry("errors.deadletterqueue.auto.create.topics.enable", "true");
        Clients.get(broker.admin()
                .incrementalAlterConfigs(
                        Map.of(brokers, List.of(new AlterConfigOp(creation, AlterConfigOp.OpType.SET))))
                .all());
        queue.set("share.delivery.count.limit", "2");
        answer(AcknowledgeType.RELEASE, AcknowledgeType.RELEASE);

        ConsumerRecord<String, String> letter = letterIn(0);
        assertThat(letter.key()).isNull();
        assertThat(letter.value()).isNull();
        assertThat(letter.headers())
                .map(DeadLettersTest::text)
                .endsWith("delivery.count=2", "message=Offset delivery count exceeded the threshold.");
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, target);
        assertThat(Clients.get(broker.admin().describeConfigs(List.of(topic)).all())
                        .get(topic)
                        .entries())
                .filteredOn(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .map(entry -> entry.name() + "=" + entry.value())
                .containsExactlyInAnyOrder(ENABLE + "=true", "message.timestamp.type=CreateTime");
    }

    @Test
    void aTopicThatIsNotEnabledGetsItsLetterLaterInOttlaAndNeverInKafka() {
        Clients.createTopic(broker.target(), target, 1, Map.of());
        answer(AcknowledgeType.REJECT);
        boolean waits = broker.target().kind() == TargetKind.OTTLA;
        if (waits) {
            var enabling = new AlterConfigOp(new ConfigEntry(ENABLE, "true"), AlterConfigOp.OpType.SET);
            Clients.get(broker.admin()
                    .incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, target), List.of(enabling)))
                    .all());
        }

        Await.until(WorkQueue.SOON, () -> "the record to be archived", () -> {
            var offsets = broker.admin().listShareGroupOffsets(Map.of(queue.name, new ListShareGroupOffsetsSpec()));
            var source = Clients.get(offsets.partitionsToOffsetInfo(queue.name)).get(new TopicPartition(queue.name, 1));
            return source != null && source.lag().equals(Optional.of(0L));
        });
        TopicPartition letters = new TopicPartition(target, 0);
        assertThat(Clients.get(broker.admin()
                                .listOffsets(Map.of(letters, OffsetSpec.latest()))
                                .partitionResult(letters))
                        .offset())
                .isEqualTo(waits ? 1 : 0);
    }
}
