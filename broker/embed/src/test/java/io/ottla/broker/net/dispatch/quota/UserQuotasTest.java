package io.ottla.broker.net.dispatch.quota;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the quotas of users. Kafka's own clients log in as these users. */
@Timeout(120)
class UserQuotasTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";

    /** In bytes a second. A single record exceeds this quota. */
    private static final double TIGHT = 100;

    private static final double WIDE = 1e9;
    private static final int RECORD_BYTES = 5000;

    /** Stands for all users without a quota of their own, in place of a user's name. */
    private static final String DEFAULT = null;

    private Ottla broker;

    @BeforeEach
    void start() {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("security.inter.broker.protocol", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set("listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + " user_alice=\"a\" user_bob=\"b\";")
                .build());
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    private Map<String, Object> as(String user) {
        Map<String, Object> settings = new HashMap<>();
        settings.put(
                "bootstrap.servers",
                "localhost:" + broker.endpoints().getFirst().port());
        settings.put("security.protocol", "SASL_PLAINTEXT");
        settings.put("sasl.mechanism", "PLAIN");
        settings.put("sasl.jaas.config", PLAIN + " username=\"" + user + "\" password=\"" + user.charAt(0) + "\";");
        return settings;
    }

    private void limit(Map<String, String> entity, double bytesPerSecond) throws Exception {
        try (Admin admin = Admin.create(as("alice"))) {
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            new ClientQuotaEntity(entity),
                            List.of(new ClientQuotaAlteration.Op("producer_byte_rate", bytesPerSecond)))))
                    .all()
                    .get(60, TimeUnit.SECONDS);
        }
    }

    private static Map<String, String> user(String name) {
        Map<String, String> entity = new HashMap<>();
        entity.put(ClientQuotaEntity.USER, name);
        return entity;
    }

    private static Map<String, String> userAndClient(String name, String clientId) {
        Map<String, String> entity = user(name);
        entity.put(ClientQuotaEntity.CLIENT_ID, clientId);
        return entity;
    }

    /** Sends a record, and tells if the answer says that the client is throttled. */
    private boolean isThrottled(String user, String clientId) throws Exception {
        Map<String, Object> settings = as(user);
        settings.put("client.id", clientId);
        KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
        try {
            producer.send(new ProducerRecord<>("t", new byte[RECORD_BYTES])).get(60, TimeUnit.SECONDS);
            return producer.metrics().values().stream()
                    .filter(metric -> metric.metricName().name().equals("produce-throttle-time-max"))
                    .anyMatch(metric -> (double) metric.metricValue() > 0);
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    @Test
    void aQuotaHoldsForTheUserWithThatName() throws Exception {
        limit(user("bob"), TIGHT);

        assertThat(isThrottled("bob", "c")).isTrue();
        assertThat(isThrottled("alice", "c")).isFalse();
    }

    @Test
    void theDefaultHoldsForUsersWithoutAQuotaOfTheirOwn() throws Exception {
        limit(user(DEFAULT), TIGHT);
        limit(user("alice"), WIDE);

        assertThat(isThrottled("alice", "c")).isFalse();
        assertThat(isThrottled("bob", "c")).isTrue();
    }

    @Test
    void aQuotaForUserAndClientIdOverridesTheQuotaOfTheUser() throws Exception {
        limit(user("alice"), WIDE);
        limit(userAndClient("alice", "slow"), TIGHT);

        assertThat(isThrottled("alice", "slow")).isTrue();
        assertThat(isThrottled("alice", "quick")).isFalse();
        assertThat(isThrottled("bob", "slow")).isFalse();
    }
}
