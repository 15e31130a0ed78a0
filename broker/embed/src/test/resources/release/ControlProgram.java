import io.ottla.broker.cluster.OttlaCluster;
import io.ottla.broker.testing.BrokerControl;
import io.ottla.broker.testing.Fault;
import io.ottla.broker.testing.GroupControl;
import io.ottla.broker.testing.OttlaControl;
import io.ottla.broker.testing.StoredRecord;
import io.ottla.broker.testing.TopicControl;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The source of {@code control-3.jar}. Calls each method of {@code io.ottla.broker.testing}, and returns what it saw. */
public final class ControlProgram implements Callable<String> {
    private static final Duration SOON = Duration.ofMinutes(1);

    private final StringBuilder seen = new StringBuilder();
    private String address;
    private OttlaControl kafka;
    private TopicControl orders;

    @Override
    public String call() throws Exception {
        try (OttlaCluster cluster = OttlaCluster.start(
                List.of(0, 0, 0),
                (id, settings) -> settings.set("offsets.topic.num.partitions", "1")
                        .set("transaction.state.log.num.partitions", "1"))) {
            address = cluster.bootstrapServers();
            kafka = cluster.control();
            try (Admin admin = Admin.create(Map.of("bootstrap.servers", address));
                    Producer<String, String> producer = producer("client.id", "shop")) {
                var compacted = new NewTopic("orders", 1, (short) 3).configs(Map.of("cleanup.policy", "compact"));
                var plain = new NewTopic("clicks", 1, (short) 3);
                admin.createTopics(List.of(compacted, plain)).all().get();
                orders = kafka.topic("orders");
                causeFaults(producer);
                lookAtRecords();
                steerGroup(admin);
                expireTransaction(producer);
                steerBrokers(producer);
                clear(producer);
            }
        }
        return seen.toString();
    }

    private void causeFaults(Producer<String, String> producer) throws Exception {
        var plan = kafka.on(ApiKey.PRODUCE).topic("orders").clientId("shop").times(1);
        Fault lost = plan.loseAnswer();
        producer.send(order("a", "lost")).get();
        lost.awaitHit();
        note("lost answer: " + lost.hits() + " hit");

        plan.fail(ErrorCode.TOPIC_AUTHORIZATION_FAILED);
        try (Producer<String, String> refused = producer("client.id", "shop")) {
            refused.send(order("a", "refused")).get();
        } catch (ExecutionException e) {
            note("refused: " + e.getCause().getClass().getSimpleName());
        }

        Fault delayed = plan.delay(Duration.ofMillis(10));
        producer.send(order("a", "late")).get();
        delayed.awaitHit(SOON);
        note("delayed: " + delayed.hits() + " hit");

        kafka.on(ApiKey.OFFSET_COMMIT)
                .group("billing")
                .fail(ErrorCode.GROUP_AUTHORIZATION_FAILED)
                .remove();
        kafka.endFaults();
    }

    private void lookAtRecords() {
        for (StoredRecord stored : orders.records()) {
            var headers = stored.headers().stream()
                    .map(header -> new StoredRecord.Header(header.key(), header.value()))
                    .toList();
            var copy = new StoredRecord(
                    stored.partition(), stored.offset(), stored.timestampMs(), stored.key(), stored.value(), headers);
            note("stored: %d %d %d %s=%s %d %d %s"
                    .formatted(
                            copy.partition(),
                            copy.offset(),
                            copy.timestampMs(),
                            copy.keyText(),
                            copy.valueText(),
                            copy.key().remaining(),
                            copy.value().remaining(),
                            headers.stream().map(ControlProgram::textOf).toList()));
        }
        orders.compact();
        note("compacted: " + values(orders));
    }

    private static String textOf(StoredRecord.Header header) {
        return header.key() + "=" + header.valueText() + " " + header.value().remaining();
    }

    private void steerGroup(Admin admin) throws Exception {
        GroupControl billing = kafka.group("billing");
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                address,
                "group.id",
                "billing",
                "auto.offset.reset",
                "earliest",
                "enable.auto.commit",
                false);
        try (var member = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            member.subscribe(List.of("orders"));
            ConsumerRecords<String, String> read = ConsumerRecords.empty();
            while (read.isEmpty()) {
                read = member.poll(SOON);
            }
            read.forEach(order -> note("read: " + order.value()));
            member.commitSync();
            billing.awaitStable(1);
            billing.awaitStable(1, SOON);
            billing.awaitCaughtUp();
            billing.awaitCaughtUp(SOON);
            billing.expireMembers();
        }
        String before = committed(admin);
        billing.expireOffsets();
        note("committed: " + before + ", then " + committed(admin));
    }

    private static String committed(Admin admin) throws Exception {
        OffsetAndMetadata offset = admin.listConsumerGroupOffsets("billing")
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition("orders", 0));
        return offset == null ? "none" : Long.toString(offset.offset());
    }

    private void expireTransaction(Producer<String, String> plain) throws Exception {
        Producer<String, String> payer = producer("transactional.id", "payer");
        try {
            payer.initTransactions();
            payer.beginTransaction();
            payer.send(order("b", "open")).get();
            plain.send(order("c", "behind")).get();
            kafka.expireTransaction("payer");
        } finally {
            payer.close(Duration.ZERO);
        }
        note("expired transaction: " + values(orders));
    }

    private void steerBrokers(Producer<String, String> producer) throws Exception {
        orders.moveLeader(0, 2);
        note("leader: " + orders.leader(0));
        BrokerControl third = kafka.broker(3);
        third.isolate();
        third.restore();
        third.kill();
        producer.send(order("d", "after")).get();
        third.restore();
        note("restored: " + values(orders));
    }

    private void clear(Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>("clicks", "old")).get();
        kafka.topic("clicks").expire();
        note("expired: " + values(kafka.topic("clicks")));
        kafka.reset();
        note("reset: " + values(orders));
    }

    private Producer<String, String> producer(String key, String value) {
        Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", address, key, value));
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    private static ProducerRecord<String, String> order(String key, String value) {
        var order = new ProducerRecord<>("orders", 0, 1_000L, key, value);
        order.headers().add("by", "test".getBytes(StandardCharsets.UTF_8));
        return order;
    }

    private static List<String> values(TopicControl topic) {
        return topic.records().stream().map(StoredRecord::valueText).toList();
    }

    private void note(String line) {
        seen.append(line).append('\n');
    }
}
