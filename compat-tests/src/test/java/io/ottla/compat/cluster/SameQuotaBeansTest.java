package io.ottla.compat.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Under the same quotas and load, Ottla has the MBeans for users and client ids that Kafka has. */
@Tag("long")
class SameQuotaBeansTest {
    private static final Predicate<String> OF_CLIENTS = Pattern.compile(
                    "^kafka.server:type=(Produce|Fetch|Request|ControllerMutation),")
            .asPredicate();

    private static final String USER = "ANONYMOUS";
    private static final String ODD_ID = "odd:id,a=\"b\"*";
    private static final String TOPIC = "limited";

    @TempDir
    Path folder;

    @Test
    void namesTypesAndSignsAreKafkas() throws Exception {
        Map<String, String> ours = afterLoad(TargetKind.OTTLA);

        assertThat(ours).isEqualTo(afterLoad(TargetKind.REFERENCE));
        assertThat(ours)
                .containsEntry(
                        "kafka.server:type=Produce,user=ANONYMOUS,client-id=slowed throttle-time",
                        "double as class java.lang.Double, positive");
    }

    private Map<String, String> afterLoad(TargetKind kind) throws Exception {
        RemoteBeans beans = new RemoteBeans();
        try (Target broker = kind.create(beans.openedBy(TargetSettings.in(folder.resolve(kind.name()))))) {
            broker.start();
            try (Admin admin = Admin.create(client(broker, "admin"))) {
                admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1)))
                        .all()
                        .get();
                produce(broker, "early");
                consume(broker, "early");
                assertThat(beans.read(OF_CLIENTS))
                        .as("the beans of %s without quotas", kind)
                        .isEmpty();

                setQuotas(admin);
                // A broker applies the quotas some time after the response, and in their order.
                Await.until(() -> {
                    consume(broker, "reader");
                    return !beans.read(name -> name.startsWith("kafka.server:type=Fetch,"))
                            .isEmpty();
                });
                consume(broker, "reader");
                consume(broker, ODD_ID);
                produce(broker, "slowed");
                produce(broker, ODD_ID);
                admin.createTopics(List.of(new NewTopic("more", 3, (short) 1)))
                        .all()
                        .get();
            }
            Map<String, String> found = new TreeMap<>();
            beans.read(OF_CLIENTS).forEach((key, reading) -> found.put(key, reading.types() + ", " + signOf(reading)));
            return found;
        }
    }

    private static String signOf(RemoteBeans.Reading reading) {
        return reading.value() instanceof Double number && number > 0 ? "positive" : String.valueOf(reading.value());
    }

    /** Each kind of quota names clients in another way. Some clients have no limit. */
    private static void setQuotas(Admin admin) throws Exception {
        limit(admin, Map.of("user", USER, "client-id", "slowed"), "producer_byte_rate", 1_000);
        limit(admin, Map.of("user", USER), "request_percentage", 1_000);
        limit(admin, Map.of("user", USER), "controller_mutation_rate", 100);
        limit(admin, Map.of("client-id", "reader"), "consumer_byte_rate", 1e9);
    }

    private static void limit(Admin admin, Map<String, String> entity, String key, double value) throws Exception {
        var change = new ClientQuotaAlteration(
                new ClientQuotaEntity(entity), List.of(new ClientQuotaAlteration.Op(key, value)));
        admin.alterClientQuotas(List.of(change)).all().get();
    }

    private static Map<String, Object> client(Target broker, String clientId) {
        return Map.of("bootstrap.servers", broker.bootstrap(), "client.id", clientId);
    }

    private static void produce(Target broker, String clientId) throws Exception {
        Map<String, Object> settings = new HashMap<>(client(broker, clientId));
        settings.put("enable.idempotence", false);
        var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        try {
            producer.send(new ProducerRecord<>(TOPIC, new byte[12_000])).get();
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private static void consume(Target broker, String clientId) {
        try (var consumer = new KafkaConsumer<>(
                client(broker, clientId), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            TopicPartition partition = new TopicPartition(TOPIC, 0);
            consumer.assign(List.of(partition));
            consumer.seek(partition, 0);
            Await.until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
        }
    }
}
