package io.ottla.broker.security.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsBridge;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.net.FrameClient;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.net.dispatch.Calls;
import io.ottla.broker.security.kerberos.TestKerberos;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.SaslAuthenticateRequest;
import io.ottla.wire.message.SaslAuthenticateResponse;
import io.ottla.wire.message.SaslHandshakeRequest;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests logins by Kerberos with Kafka's own client. */
@Timeout(120)
@Tag("full")
class GssapiListenerTest {
    private static final String SERVICE = "kafka/localhost";
    private static final int POLL_MS = 20;

    @TempDir
    private static Path folder;

    private static TestKerberos kerberos;
    private static Path keyTab;
    private static Ottla broker;

    @BeforeAll
    static void start() throws Exception {
        kerberos = new TestKerberos(folder);
        keyTab = kerberos.keyTab(SERVICE);
        broker = Ottla.start(settings(TestKerberos.login(SERVICE, keyTab))
                .set("sasl.kerberos.service.name", "kafka")
                .set(
                        "sasl.kerberos.principal.to.local.rules",
                        "RULE:[1:$1@$0](.*-app@EXAMPLE.COM)s/-app@.*//,RULE:[1:$1]")
                .set("connections.max.reauth.ms", "2000")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:alice")
                .build());
    }

    @AfterAll
    static void stop() throws Exception {
        if (broker != null) {
            broker.close();
        }
        kerberos.close();
    }

    /** The mechanism is not named, since GSSAPI is the default. */
    private static Settings.Builder settings(String login) {
        return Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("security.inter.broker.protocol", "SASL_PLAINTEXT")
                .set("listener.name.sasl_plaintext.gssapi.sasl.jaas.config", login);
    }

    /** Before the client's session ends, the client logs in again on the same connection. */
    @Test
    void aClientWritesAndReadsAndLogsInAgain() throws Exception {
        createTopic("records", "alice-app", "kafka");
        Map<String, Object> client = client(broker, "alice-app", "kafka");
        try (KafkaProducer<String, String> producer =
                        new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
                KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            long sent = 0;
            while (logins(producer) == 0) {
                assertThat(producer.send(new ProducerRecord<>("records", "value"))
                                .get()
                                .offset())
                        .isEqualTo(sent++);
            }
            consumer.assign(List.of(new TopicPartition("records", 0)));
            consumer.seekToBeginning(consumer.assignment());
            long read = 0;
            while (read < sent) {
                read += consumer.poll(Duration.ofSeconds(1)).count();
            }
        }
    }

    private static double logins(KafkaProducer<?, ?> again) {
        return again.metrics().entrySet().stream()
                .filter(metric -> metric.getKey().name().equals("successful-reauthentication-total"))
                .mapToDouble(metric -> (Double) metric.getValue().metricValue())
                .sum();
    }

    /** Only alice may create topics. */
    @Test
    void theRulesTurnThePrincipalIntoTheUser() throws Exception {
        createTopic("of-alice", "alice-app", "kafka");

        assertThatThrownBy(() -> createTopic("of-bob", "bob", "kafka"))
                .hasCauseInstanceOf(AuthorizationException.class);
    }

    @Test
    void aNodeAsksForATicketOfTheConfiguredService() {
        ClientLogin login = SettingsBridge.unwrap(settings(TestKerberos.login(SERVICE, keyTab)))
                .set("listeners", "SASL_PLAINTEXT://localhost:1,CONTROLLER://localhost:2")
                .set("listener.security.protocol.map", "SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
                .set("controller.quorum.voters", "1@localhost:2,2@localhost:3")
                .set("sasl.kerberos.service.name", "absent")
                .build()
                .network()
                .ownLogins()
                .atBrokers()
                .orElseThrow();

        assertThatThrownBy(login.at("localhost")::prepare).hasMessageContaining("absent/localhost");
    }

    @Test
    void aTicketForAnotherServiceIsRefusedAndTheLogSaysWhy() throws Exception {
        Path unused = kerberos.keyTab("other/localhost");
        assertThat(unused).exists();
        try (LogLines log = new LogLines(LoginOutcomes.class.getName())) {
            // The broker logs at most one refusal a second. After a refusal in another test, it may skip this one.
            while (!log.everything().contains("its ticket for kafka/localhost@EXAMPLE.COM is not accepted: ")) {
                assertThatThrownBy(() -> createTopic("t", "carol", "other"))
                        .hasCauseInstanceOf(SaslAuthenticationException.class)
                        .hasMessageContaining("the Kerberos ticket is not accepted");
            }
        }
    }

    /** Without a ticket, Kafka's client tries again until its time is over, and does not log the reason. */
    @Test
    void aClientThatGetsNoTicketIsNamedInTheLog() throws Exception {
        try (LogLines log = new LogLines(LoginOutcomes.class.getName());
                Admin admin = Admin.create(client(broker, "frank", "missing"))) {
            KafkaFuture<?> unused = admin.describeCluster().nodes();
            while (log.lines().isEmpty()) {
                Thread.sleep(POLL_MS);
            }
            admin.close(Duration.ZERO);
            assertThat(log.lines().getFirst())
                    .contains("it left during the login; it may have no ticket for kafka/localhost@EXAMPLE.COM");
        }
    }

    /** The service has got a new key, and the broker's file has the old one. */
    @Test
    void aTicketThatAnOldKeyTabCannotDecryptIsLogged() throws Exception {
        Path old = Files.copy(kerberos.keyTab("renewed/localhost"), folder.resolve("old"));
        assertThat(kerberos.keyTab("renewed/localhost")).exists();
        try (Ottla other = Ottla.start(
                        settings(TestKerberos.login("renewed/localhost", old)).build());
                LogLines log = new LogLines(LoginOutcomes.class.getName());
                Admin admin = Admin.create(client(other, "erin", "renewed"))) {
            assertThatThrownBy(() -> admin.describeCluster().nodes().get())
                    .hasCauseInstanceOf(SaslAuthenticationException.class);
            assertThat(log.lines())
                    .singleElement()
                    .asString()
                    .endsWith("its ticket for renewed/localhost@EXAMPLE.COM is not accepted: Checksum failed");
        }
    }

    /** All rules of the broker are for principals with one component. This principal has two. */
    @Test
    void aPrincipalWithoutAUserNameIsRefused() {
        assertThatThrownBy(() -> createTopic("t", "dave/host", "kafka"))
                .hasCauseInstanceOf(SaslAuthenticationException.class)
                .hasMessageContaining("the rules of the broker give no user name to this principal");
    }

    @Test
    void anythingButATicketIsRefused() throws Exception {
        long seed = Long.getLong("ottla.seed", System.nanoTime());
        Random random = new Random(seed);
        for (int size : new int[] {0, 1, 20, 5_000}) {
            byte[] message = new byte[size];
            random.nextBytes(message);
            try (FrameClient client = new FrameClient(new InetSocketAddress(
                    "localhost", broker.endpoints().getFirst().port()))) {
                client.send(Calls.request(ApiKey.SASL_HANDSHAKE, 1, 1, new SaslHandshakeRequest().mechanism("GSSAPI")));
                client.read();
                client.send(Calls.request(
                        ApiKey.SASL_AUTHENTICATE,
                        2,
                        2,
                        new SaslAuthenticateRequest().authBytes(ByteBuffer.wrap(message))));
                SaslAuthenticateResponse answer =
                        Calls.response(client.read(), ApiKey.SASL_AUTHENTICATE, 2, 2, SaslAuthenticateResponse::read);
                assertThat(answer.errorCode())
                        .as("%d bytes, -Dottla.seed=%d", size, seed)
                        .isEqualTo(ErrorCode.SASL_AUTHENTICATION_FAILED.code());
                assertThat(client.isClosedByBroker()).isTrue();
            }
        }
    }

    @Test
    void wrongSettingsAreNamedAtTheStart() throws Exception {
        Path empty = Files.createFile(folder.resolve("empty"));
        refused(
                settings(TestKerberos.login(SERVICE, folder.resolve("no.keytab"))),
                "no.keytab for logins by GSSAPI is missing");
        refused(settings(TestKerberos.login(SERVICE, empty)), "empty has no key for kafka/localhost@EXAMPLE.COM");
        refused(settings(TestKerberos.login("kafka/elsewhere", keyTab)), "has no key for kafka/elsewhere@EXAMPLE.COM");
        refused(
                settings(TestKerberos.login(SERVICE, keyTab)).set("sasl.kerberos.principal.to.local.rules", "RULE"),
                "wrong value for sasl.kerberos.principal.to.local.rules: \"RULE\"");
    }

    private static void refused(Settings.Builder settings, String message) {
        assertThatThrownBy(settings::build)
                .isInstanceOf(SettingsException.class)
                .hasMessageContaining(message);
    }

    /** @param service the service for which the client requests a ticket. The broker's service is "kafka" */
    private static void createTopic(String topic, String user, String service) throws Exception {
        try (Admin admin = Admin.create(client(broker, user, service))) {
            admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get(60, TimeUnit.SECONDS);
        }
    }

    private static Map<String, Object> client(Ottla of, String user, String service) throws Exception {
        return Map.of(
                "bootstrap.servers",
                of.bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.kerberos.service.name",
                service,
                "sasl.jaas.config",
                kerberos.login(user));
    }
}
