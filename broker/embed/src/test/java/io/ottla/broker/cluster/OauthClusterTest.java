package io.ottla.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.net.LogLines;
import io.ottla.broker.security.oauth.TestIssuer;
import io.ottla.broker.security.oauth.TokenServer;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.security.auth.callback.Callback;
import javax.security.auth.login.AppConfigurationEntry;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerTokenCallback;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes that log in to each other with tokens, as brokers and as controllers. */
@Timeout(120)
@Tag("long")
class OauthClusterTest {
    private static final String KAFKA = "org.apache.kafka.common.security.oauthbearer.";
    private static final long LIFE_MS = 4_000;
    private static final long HOUR = 3_600_000;
    private static final long POLL_MS = 20;

    /** Each of the three nodes has two sources of tokens: for its logins at brokers and at controllers. */
    private static final int SOURCES = 6;

    private static TokenServer issuer;

    @TempDir
    private Path folder;

    @BeforeEach
    void publishKeys() throws Exception {
        issuer = new TokenServer(LIFE_MS);
    }

    @AfterEach
    void stopIssuer() {
        issuer.close();
    }

    /**
     * Each token is valid for 4 seconds, so the nodes need new tokens all the time. The issuer refuses the first
     * requests.
     */
    @Test
    void recordsAreReplicatedWithEachNewTokenAndAfterARestart() throws Exception {
        try (LogLines lines = new LogLines("io.ottla");
                ThreeNodes cluster = new ThreeNodes(folder)) {
            issuer.refuse(SOURCES);
            cluster.more.putAll(settings());
            cluster.start(ThreeNodes.Voters.DYNAMIC, "broker,controller", "INSIDE://localhost:0");
            create(cluster);
            assertThat(produce(cluster)).isZero();

            int before = issuer.given();
            while (issuer.given() < before + 2 * SOURCES) {
                Thread.sleep(POLL_MS);
            }
            assertThat(produce(cluster)).isEqualTo(1);

            cluster.nodes.forEach(ClusterNode::close);
            cluster.startAll(ClusterNode::start);
            assertThat(produce(cluster)).isEqualTo(2);

            assertThat(lines.warnings())
                    .anyMatch(line -> line.endsWith(
                            issuer.tokens() + " (sasl.oauthbearer.token.endpoint.url) responded with status 503"));
            assertThat(lines.everything()).doesNotContain(TokenServer.SECRET);
        }
    }

    /** All tokens expire during the outage, so the nodes can no longer reach each other. */
    @Test
    void theClusterServesAgainAfterAnOutageOfTheIssuer() throws Exception {
        try (LogLines lines = new LogLines("io.ottla");
                ThreeNodes cluster = new ThreeNodes(folder)) {
            cluster.more.putAll(settings());
            cluster.start(ThreeNodes.Voters.DYNAMIC, "broker,controller", "INSIDE://localhost:0");
            create(cluster);
            assertThat(produce(cluster)).isZero();

            issuer.refuse(Integer.MAX_VALUE);
            // The followers call the leader first, and then each other for an election. So each node is called.
            for (ClusterNode node : cluster.nodes) {
                waitFor(lines, ":" + node.controllerPort + " gave no useful response: this node has no token");
            }
            issuer.refuse(0);

            assertThat(produce(cluster)).isEqualTo(1);
        }
    }

    @Test
    void aCorrectedTokenFileNeedsNoRestart() throws Exception {
        Path file = folder.resolve("token.jwt");
        try (LogLines lines = new LogLines("io.ottla");
                TokenServer stranger = new TokenServer(HOUR);
                ThreeNodes cluster = new ThreeNodes(folder)) {
            Files.writeString(file, stranger.token(HOUR));
            cluster.more.putAll(settings());
            cluster.more.put("sasl.oauthbearer.token.endpoint.url", file.toUri().toString());
            Thread correction = Thread.ofVirtual().start(() -> {
                waitFor(lines, "it refused the login of this node by OAUTHBEARER");
                replace(file, issuer.token(HOUR));
            });
            cluster.start(ThreeNodes.Voters.DYNAMIC, "broker,controller", "INSIDE://localhost:0");
            correction.join();
            create(cluster);

            assertThat(produce(cluster)).isZero();
        }
    }

    private static void replace(Path file, String text) {
        try {
            Path next = Files.writeString(file.resolveSibling("next.jwt"), text);
            Files.move(next, file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void waitFor(LogLines lines, String text) {
        Await.until(() -> lines.lines().stream().anyMatch(line -> line.contains(text)));
    }

    private static Map<String, String> settings() {
        Map<String, String> settings = new HashMap<>();
        settings.put("listener.security.protocol.map", "INSIDE:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT");
        settings.put("inter.broker.listener.name", "INSIDE");
        settings.put("sasl.enabled.mechanisms", "OAUTHBEARER");
        settings.put("sasl.mechanism.inter.broker.protocol", "OAUTHBEARER");
        settings.put("sasl.mechanism.controller.protocol", "OAUTHBEARER");
        settings.put("sasl.oauthbearer.jwks.endpoint.url", issuer.keys());
        settings.put("sasl.oauthbearer.expected.issuer", TestIssuer.NAME);
        settings.put("sasl.oauthbearer.expected.audience", TestIssuer.AUDIENCE);
        settings.put("sasl.oauthbearer.clock.skew.seconds", "0");
        settings.put("sasl.oauthbearer.token.endpoint.url", issuer.tokens());
        for (String listener : List.of("inside", "controller")) {
            String prefix = "listener.name." + listener + ".oauthbearer.";
            settings.put(prefix + "sasl.login.callback.handler.class", KAFKA + "OAuthBearerLoginCallbackHandler");
            settings.put(
                    prefix + "sasl.jaas.config",
                    KAFKA + "OAuthBearerLoginModule required clientId=\"" + TokenServer.ID + "\" clientSecret=\""
                            + TokenServer.SECRET + "\" scope=\"" + TokenServer.SCOPE + "\";");
        }
        return settings;
    }

    private static Map<String, Object> client(ThreeNodes cluster) {
        return Map.of(
                "bootstrap.servers",
                cluster.nodes.getFirst().bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "OAUTHBEARER",
                "sasl.jaas.config",
                KAFKA + "OAuthBearerLoginModule required;",
                "sasl.login.callback.handler.class",
                Tokens.class.getName());
    }

    private static void create(ThreeNodes cluster) throws Exception {
        try (Admin admin = Admin.create(client(cluster))) {
            NewTopic topic = new NewTopic("t", 1, (short) 3).configs(Map.of("min.insync.replicas", "3"));
            admin.createTopics(List.of(topic)).all().get(60, TimeUnit.SECONDS);
        }
    }

    /** Sends a record, which all nodes must have before it is acknowledged. Returns its offset. */
    private static long produce(ThreeNodes cluster) throws Exception {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(client(cluster), new StringSerializer(), new StringSerializer())) {
            return producer.send(new ProducerRecord<>("t", "value"))
                    .get(60, TimeUnit.SECONDS)
                    .offset();
        }
    }

    /** Gives Kafka's client a token. */
    public static final class Tokens implements AuthenticateCallbackHandler {
        @Override
        public void configure(Map<String, ?> configs, String mechanism, List<AppConfigurationEntry> entries) {}

        @Override
        public void handle(Callback[] callbacks) {
            for (Callback callback : callbacks) {
                if (callback instanceof OAuthBearerTokenCallback wanted) {
                    long nowMs = System.currentTimeMillis();
                    wanted.token(new Token(issuer.token(HOUR), nowMs + HOUR, TokenServer.ID, nowMs, Set.of()));
                }
            }
        }

        @Override
        public void close() {}
    }

    private record Token(String value, long lifetimeMs, String principalName, Long startTimeMs, Set<String> scope)
            implements OAuthBearerToken {}
}
