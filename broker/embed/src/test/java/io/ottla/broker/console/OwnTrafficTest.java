package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.monitoring.scrape.Scrapes;
import io.ottla.controller.access.AccessKeys;
import io.ottla.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/** A broker with logins and ACLs counts the traffic of ann and bob. Only admin may describe the cluster. */
@Tag("full")
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OwnTrafficTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final int RECORD_BYTES = 50_000;

    private Ottla broker;

    @BeforeAll
    void start() throws Exception {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("security.inter.broker.protocol", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        PLAIN + " user_admin=admin user_ann=ann user_bob=bob;")
                .set("authorizer.class.name", AccessKeys.STANDARD)
                .set("super.users", "User:admin")
                .set("ottla.provision.topics", "orders:1")
                .set("ottla.console.listener", ":0")
                .set("ottla.metrics.listener", "localhost:0")
                .set("ottla.traffic.accounting.enable", "true")
                .build());
        var mayWrite = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
                new AccessControlEntry("User:*", "*", AclOperation.WRITE, AclPermissionType.ALLOW));
        var tight = new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "slowed")),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 4_000.0)));
        try (Admin admin = Admin.create(login("admin", "setup"))) {
            admin.createAcls(List.of(mayWrite)).all().get();
            admin.alterClientQuotas(List.of(tight)).all().get();
        }
    }

    @AfterAll
    void stop() {
        broker.close();
    }

    private Map<String, Object> login(String user, String clientId) {
        return Map.of(
                "bootstrap.servers",
                "localhost:" + broker.endpoints().getFirst().port(),
                "client.id",
                clientId,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN + " username=" + user + " password=" + user + ";");
    }

    private void produce(String user, String clientId) throws Exception {
        var producer = new KafkaProducer<>(login(user, clientId), new ByteArraySerializer(), new ByteArraySerializer());
        try {
            producer.send(new ProducerRecord<>("orders", new byte[RECORD_BYTES]))
                    .get();
        } finally {
            producer.close(Duration.ZERO);
        }
    }

    private double metric(String series) throws Exception {
        return Scrapes.await(broker, "ottla_user_").stream()
                .filter(line -> line.startsWith(series + " "))
                .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                .sum();
    }

    @Test
    void theMetricsNameTheUserAndTheClientOfBytesAndThrottling() throws Exception {
        String client = "{client_id=\"slowed\",user=\"bob\"}";
        produce("bob", "slowed");

        Await.until(() -> metric("ottla_client_throttled_seconds_total" + client) > 1);
        assertThat(metric("ottla_client_received_bytes_total" + client)).isBetween(50_000.0, 60_000.0);
        assertThat(metric("ottla_user_received_bytes_total{user=\"bob\"}")).isGreaterThan(RECORD_BYTES);
        assertThat(Scrapes.await(broker, "ottla_user_"))
                .as("the requests before a login")
                .noneMatch(line -> line.contains("ANONYMOUS"));
    }

    @Test
    void aClientIdStaysOneLabel() throws Exception {
        produce("ann", "a\"} 1\r\nforged{b=\"");

        assertThat(Scrapes.await(broker, "ottla_client_requests_total{client_id=\"a\\\"} 1??forged{b=\\\"\""))
                .noneMatch(line -> line.startsWith("forged"));
    }

    /** A search shows only the last seconds, so the clients write again until it names them. */
    private String searchBy(String user, String... clientIds) throws Exception {
        String page;
        do {
            produce("ann", "of-ann");
            produce("bob", "of-bob");
            page = ConsoleUser.of(broker, user, user).get("/api/hot").body();
            page = page.substring(page.indexOf("\"traffic\""));
        } while (!Stream.of(clientIds).allMatch(page::contains));
        return page;
    }

    @Test
    void aSearchShowsAUserOnlyTheUsersOwnTraffic() throws Exception {
        assertThat(searchBy("admin", "of-ann", "of-bob")).contains("\"allUsers\":true");
        assertThat(searchBy("ann", "of-ann")).contains("\"allUsers\":false").doesNotContain("bob", "admin");
    }

    @Test
    void theHistoryOfAnotherUserNeedsDescribeOnTheCluster() throws Exception {
        ConsoleUser ann = ConsoleUser.of(broker, "ann", "ann");

        assertThat(ann.get("/api/users/ann/history").statusCode()).isEqualTo(200);
        assertThat(ann.get("/api/users/bob/history").statusCode()).isEqualTo(403);
        assertThat(ann.get("/api/users/nobody/history?client=x").statusCode()).isEqualTo(403);
        assertThat(ConsoleUser.of(broker, "admin", "admin")
                        .get("/api/users/bob/history")
                        .statusCode())
                .isEqualTo(200);
    }
}
