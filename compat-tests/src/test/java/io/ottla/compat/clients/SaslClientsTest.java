package io.ottla.compat.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Kafka's own clients log in by PLAIN and SCRAM. They log in again before their sessions end. */
class SaslClientsTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";
    private static final String ADMIN = " username=\"admin\" password=\"admin-secret\"";
    private static final Duration RENEWED_WITHIN = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void usersLogInWithTheirPasswords(TargetKind kind) throws Exception {
        try (Target target = kind.create(settings())) {
            target.start();
            Map<String, Object> admin = login("PLAIN", PLAIN + ADMIN + ";");
            addUser(target, admin);

            for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512")) {
                Map<String, Object> alice = login(mechanism, SCRAM + " username=\"alice\" password=\"alice, secret\";");
                assertThat(roundTrip(target, alice, mechanism)).isEqualTo("value");
            }
            refused(target, login("PLAIN", PLAIN + " username=\"admin\" password=\"wrong-secret\";"));
            refused(target, login("SCRAM-SHA-256", SCRAM + " username=\"alice\" password=\"wrong-secret\";"));
            refused(target, login("SCRAM-SHA-512", SCRAM + " username=\"nobody\" password=\"wrong-secret\";"));
            renewsItsLogin(target, admin);
            if (kind == TargetKind.OTTLA) {
                assertThat(Files.readString(target.logFile())).doesNotContain("secret");
            }
        }
    }

    private TargetSettings settings() {
        return TargetSettings.in(folder)
                .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
                .with("inter.broker.listener.name", "PLAINTEXT")
                .with("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512")
                .with("sasl.mechanism.inter.broker.protocol", "PLAIN")
                .with("connections.max.reauth.ms", "3000")
                .with("listener.name.plaintext.plain.sasl.jaas.config", PLAIN + ADMIN + " user_admin=\"admin-secret\";")
                .with("listener.name.plaintext.scram-sha-256.sasl.jaas.config", SCRAM + ";")
                .with("listener.name.plaintext.scram-sha-512.sasl.jaas.config", SCRAM + ";");
    }

    private static Map<String, Object> login(String mechanism, String jaas) {
        return Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", mechanism, "sasl.jaas.config", jaas);
    }

    private static Admin admin(Target target, Map<String, Object> login) {
        Map<String, Object> settings = new HashMap<>(login);
        settings.put("bootstrap.servers", target.bootstrap());
        return Admin.create(settings);
    }

    private static void addUser(Target target, Map<String, Object> login) {
        try (Admin admin = admin(target, login)) {
            for (ScramMechanism mechanism : List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)) {
                List<UserScramCredentialAlteration> alice = List.of(new UserScramCredentialUpsertion(
                        "alice", new ScramCredentialInfo(mechanism, 5000), "alice, secret"));
                Clients.get(admin.alterUserScramCredentials(alice).all());
            }
        }
    }

    private static String roundTrip(Target target, Map<String, Object> login, String topic) throws Exception {
        try (Producer<String, String> producer = Clients.producer(target, login)) {
            producer.send(new ProducerRecord<>(topic, 0, null, "value")).get(60, TimeUnit.SECONDS);
        }
        Map<String, Object> earliest = new HashMap<>(login);
        earliest.put("auto.offset.reset", "earliest");
        try (Consumer<String, String> consumer = Clients.consumer(target, earliest)) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            return Clients.poll(consumer, 1).getFirst().value();
        }
    }

    private static void refused(Target target, Map<String, Object> login) {
        try (Admin admin = admin(target, login)) {
            assertThatThrownBy(() -> Clients.get(admin.describeCluster().nodes()))
                    .isInstanceOf(SaslAuthenticationException.class)
                    .hasMessageNotContaining("secret");
        }
    }

    private static void renewsItsLogin(Target target, Map<String, Object> login) {
        try (Producer<String, String> producer = Clients.producer(target, login)) {
            Await.until(RENEWED_WITHIN, () -> "the producer to log in again", () -> {
                producer.send(new ProducerRecord<>("renewed", 0, null, "value"));
                producer.flush();
                return producer.metrics().entrySet().stream()
                        .filter(metric -> metric.getKey().name().equals("successful-reauthentication-total"))
                        .anyMatch(metric -> (double) metric.getValue().metricValue() >= 1);
            });
        }
    }
}
