package io.ottla.broker.schemas.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.broker.data.append.ConditionalAppend;
import io.ottla.broker.net.LogLines;
import io.ottla.broker.net.tls.TestStores;
import io.ottla.broker.peer.client.BrokerConnection;
import io.ottla.broker.peer.client.LedPartition;
import io.ottla.broker.security.audit.AuditLine;
import io.ottla.registry.topic.SchemaTopic;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.ProduceRequest;
import io.ottla.wire.message.ProduceResponse;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.AuthenticationContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.security.auth.KafkaPrincipalBuilder;
import org.apache.kafka.common.security.auth.SaslAuthenticationContext;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The registry has the TLS, the logins and the rights of its broker. */
@Timeout(120)
@Tag("full")
class RegistryAccessTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    /** Kafka's rules, but as a plug-in. */
    public static final class OwnAuthorizer extends StandardAuthorizer {}

    public static final class CapitalNames implements KafkaPrincipalBuilder {
        @Override
        public KafkaPrincipal build(AuthenticationContext context) {
            String user = ((SaslAuthenticationContext) context).server().getAuthorizationID();
            return new KafkaPrincipal("User", user.toUpperCase(Locale.ROOT));
        }

        @Override
        public byte[] serialize(KafkaPrincipal principal) {
            return principal.getName().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public KafkaPrincipal deserialize(byte[] bytes) {
            return new KafkaPrincipal("User", new String(bytes, StandardCharsets.UTF_8));
        }
    }

    private static Settings.Builder settings(String protocol) {
        return Settings.builder()
                .temporaryData()
                .set("listeners", protocol + "://localhost:0")
                .set("security.inter.broker.protocol", protocol)
                .set("authorizer.class.name", StandardAuthorizer.class.getName())
                .set("ottla.schemas.listener", ":0");
    }

    private static Settings.Builder withLogins(String protocol) {
        return settings(protocol)
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set("connection.failed.authentication.delay.ms", "1")
                .set(
                        "listener.name." + protocol.toLowerCase(Locale.ROOT) + ".plain.sasl.jaas.config",
                        PLAIN + "user_admin=\"of-admin\" user_alice=\"of-alice\";")
                .set("super.users", "User:admin;User:ADMIN");
    }

    @Test
    void aUserHasTheRightsOfTheTopic() throws Exception {
        checkRights(withLogins("SASL_PLAINTEXT"), "User:alice");
    }

    @Test
    void plugInsNameTheUserAndDecide() throws Exception {
        checkRights(
                withLogins("SASL_PLAINTEXT")
                        .set("authorizer.class.name", OwnAuthorizer.class.getName())
                        .set("principal.builder.class", CapitalNames.class.getName()),
                "User:ALICE");
    }

    @Test
    void eachChangeGivesOneLineWithItsUser() throws Exception {
        Settings settings = withLogins("SASL_PLAINTEXT")
                .set("principal.builder.class", CapitalNames.class.getName())
                .build();
        try (Ottla broker = Ottla.start(settings);
                LogLines log = new LogLines(AuditLine.LOGGER)) {
            RegistryClient admin = RegistryClient.of(broker).as("admin", "of-admin");
            admin.as("alice", "of-alice").register("refused", "id");
            for (int round = 0; round < 2; round++) {
                admin.idOf("a", "id");
                admin.send("PUT", "/config", "{\"compatibility\":\"NONE\"}");
                admin.send("PUT", "/mode/b", "{\"mode\":\"READONLY\"}");
            }
            admin.idOf("a", "other");
            admin.send("PUT", "/config", "{\"defaultMetadata\":{\"properties\":{\"token\":\"hush\"}}}");
            for (String path : List.of(
                    "/subjects/a/versions/1", "/subjects/a", "/subjects/a/versions/1?permanent=true", "/mode/b")) {
                admin.send("DELETE", path, "");
            }

            assertThat(log.lines())
                    .map(line -> line.replace('"', '\''))
                    .allMatch(line ->
                            line.startsWith("{'user':'User:ADMIN','address':'127.0.0.1','client':'schema-registry'"))
                    .map(line -> line.replaceAll(".*'change':|}$", ""))
                    .containsExactly(
                            "'schema-registered','subject':'a','version':1,'id':1",
                            "'subject-setting-changed','subject':'','key':'compatibilityLevel','from':null,'to':'NONE'",
                            "'subject-setting-changed','subject':'b','key':'mode','from':null,'to':'READONLY'",
                            "'schema-registered','subject':'a','version':2,'id':2",
                            "'subject-setting-changed','subject':'','key':'defaultMetadata','from':null,'to':'[hidden]'",
                            "'schema-deleted','subject':'a','version':1,'id':1",
                            "'subject-deleted','subject':'a'",
                            "'schema-purged','subject':'a','version':1,'id':1",
                            "'subject-setting-changed','subject':'b','key':'mode','from':'READONLY','to':null");
        }
    }

    private static void checkRights(Settings.Builder settings, String principal) throws Exception {
        try (Ottla broker = Ottla.start(settings.build())) {
            RegistryClient nobody = RegistryClient.of(broker);
            RegistryClient alice = nobody.as("alice", "of-alice");
            int hidden = nobody.as("admin", "of-admin").idOf("bills-value", "amount");
            allowWriting(broker, principal, "orders");

            alice.idOf("orders-value", "id");
            assertThat(alice.get("/subjects")).isEqualTo("200 [\"orders-value\"]");
            assertThat(alice.get("/schemas/ids/" + hidden)).doesNotContain("amount");
            assertThat(alice.register("bills-value", "amount")).startsWith("403 ");
            assertThat(alice.send("DELETE", "/subjects/orders-value", "")).startsWith("403 ");
            assertThat(alice.send("PUT", "/config", "{\"compatibility\":\"NONE\"}"))
                    .startsWith("403 ");
            assertThat(nobody.get("/subjects")).startsWith("401 {\"error_code\":401");
            assertThat(nobody.as("admin", "of-alice").get("/subjects")).startsWith("401 ");
        }
    }

    private static void allowWriting(Ottla broker, String principal, String topic) throws Exception {
        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN + "username=\"admin\" password=\"of-admin\";"))) {
            admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                            new AccessControlEntry(principal, "*", AclOperation.WRITE, AclPermissionType.ALLOW))))
                    .all()
                    .get();
        }
    }

    @Test
    void aListenerWithTlsMakesTheRegistrySpeakHttps(@TempDir Path folder) throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("broker");
        Settings settings = withLogins("SASL_SSL")
                .set("ssl.keystore.type", "PKCS12")
                .set("ssl.keystore.location", keys.toString())
                .set("ssl.keystore.password", TestStores.PASSWORD)
                .build();
        HttpClient https = HttpClient.newBuilder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(TestStores.trusting(stores.certificate(keys)))
                .build();
        try (Ottla broker = Ottla.start(settings)) {
            var registry = new RegistryClient(broker.schemaRegistryUrl().orElseThrow(), https, List.of());

            assertThat(registry.url()).startsWith("https://");
            assertThat(registry.as("admin", "of-admin").idOf("a", "a")).isOne();
        }
    }

    @Test
    void certificatesThatTheListenerDemandsLaterAreDemandedToo(@TempDir Path folder) throws Exception {
        TestStores stores = new TestStores(folder);
        Path keys = stores.keys("broker");
        Path certificate = stores.certificate(keys);
        Settings settings = Settings.builder()
                .temporaryData()
                .set("node.id", "1")
                .set("listeners", "PLAINTEXT://localhost:0,SSL://localhost:0")
                .set("ottla.schemas.listener", ":0")
                .set("ssl.keystore.type", "PKCS12")
                .set("ssl.keystore.location", keys.toString())
                .set("ssl.keystore.password", TestStores.PASSWORD)
                .set("ssl.truststore.type", "PEM")
                .set("ssl.truststore.location", certificate.toString())
                .build();
        var demand = new AlterConfigOp(
                new ConfigEntry("listener.name.ssl.ssl.client.auth", "required"), AlterConfigOp.OpType.SET);
        try (Ottla broker = Ottla.start(settings);
                Admin admin = Admin.create(Map.of(
                        "bootstrap.servers",
                        "localhost:" + broker.endpoints().getFirst().port()))) {
            assertThat(servesWithoutCertificate(broker, certificate)).isTrue();

            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.BROKER, "1"), List.of(demand)))
                    .all()
                    .get();

            long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
            while (servesWithoutCertificate(broker, certificate)) {
                assertThat(endNs - System.nanoTime())
                        .as("the time for the refusal")
                        .isPositive();
            }
        }
    }

    private static boolean servesWithoutCertificate(Ottla broker, Path trusted) throws Exception {
        try (HttpClient https = HttpClient.newBuilder()
                .proxy(HttpClient.Builder.NO_PROXY)
                .sslContext(TestStores.trusting(trusted))
                .build()) {
            return new RegistryClient(broker.schemaRegistryUrl().orElseThrow(), https, List.of())
                    .get("/subjects")
                    .startsWith("200 ");
        } catch (CompletionException refused) {
            return false;
        }
    }

    @Test
    void anAnonymousClientNeitherRegistersNorAppendsLikeABroker() throws Exception {
        try (Ottla broker = Ottla.start(settings("PLAINTEXT").build())) {
            var address = new InetSocketAddress(
                    "localhost", broker.endpoints().getFirst().port());
            ProduceRequest append = new ConditionalAppend(0, 0, 9, 0)
                    .requestFor(
                            new LedPartition(new Uuid(1, 1), new TopicPartition(SchemaTopic.NAME, 0), 1),
                            new BatchBuilder()
                                    .append(1, new byte[1], new byte[1])
                                    .build());

            assertThat(RegistryClient.of(broker).register("a", "a")).startsWith("403 ");
            try (BrokerConnection client = BrokerConnection.plain(address, 60_000)) {
                var answer =
                        client.ask(1, append, ProduceResponse.class).responses().getFirst();
                assertThat(ErrorCode.forCode(
                                answer.partitionResponses().getFirst().errorCode()))
                        .isEqualTo(ErrorCode.CLUSTER_AUTHORIZATION_FAILED);
            }
        }
    }
}
