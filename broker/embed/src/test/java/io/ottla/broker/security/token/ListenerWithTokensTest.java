package io.ottla.broker.security.token;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ExpireDelegationTokenOptions;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.UnsupportedByAuthenticationException;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests that Kafka's own client can log in with a delegation token. */
@Timeout(120)
class ListenerWithTokensTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";

    private static Ottla broker;

    @BeforeAll
    static void start() {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .set("listeners", "SASL_PLAINTEXT://localhost:0")
                .set("security.inter.broker.protocol", "SASL_PLAINTEXT")
                .set("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512")
                .set("connection.failed.authentication.delay.ms", "1")
                .set("delegation.token.secret.key", "key")
                .set("listener.name.sasl_plaintext.plain.sasl.jaas.config", PLAIN + " user_alice=\"secret\";")
                .build());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static Admin alice() {
        return admin("PLAIN", PLAIN + " username=\"alice\" password=\"secret\";");
    }

    private static Admin by(String mechanism, DelegationToken token, String password) {
        return admin(
                mechanism,
                "%s username=\"%s\" password=\"%s\" tokenauth=\"true\";"
                        .formatted(SCRAM, token.tokenInfo().tokenId(), password));
    }

    private static Admin admin(String mechanism, String jaas) {
        return Admin.create(Map.of(
                "bootstrap.servers",
                "localhost:" + broker.endpoints().getFirst().port(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                jaas));
    }

    private static <T> T get(KafkaFuture<T> future) throws Exception {
        return future.get(60, TimeUnit.SECONDS);
    }

    private static void end(DelegationToken token, Admin owner) throws Exception {
        get(owner.expireDelegationToken(token.hmac(), new ExpireDelegationTokenOptions().expiryTimePeriodMs(-1))
                .expiryTimestamp());
    }

    private static void assertRefused(Admin client) {
        assertThatThrownBy(() -> get(client.describeCluster().clusterId()))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(SaslAuthenticationException.class);
    }

    @Test
    void clientsCanLogInWithATokenUntilItExpires() throws Exception {
        try (Admin alice = alice()) {
            DelegationToken token = get(alice.createDelegationToken().delegationToken());
            for (String mechanism : List.of("SCRAM-SHA-256", "SCRAM-SHA-512")) {
                try (Admin job = by(mechanism, token, token.hmacAsBase64String());
                        Admin wrong = by(mechanism, token, "wrong")) {
                    assertThat(get(job.describeCluster().clusterId())).isNotEmpty();
                    assertThatThrownBy(() -> get(job.createDelegationToken().delegationToken()))
                            .hasCauseInstanceOf(UnsupportedByAuthenticationException.class);
                    assertRefused(wrong);
                }
            }

            end(token, alice);

            try (Admin late = by("SCRAM-SHA-512", token, token.hmacAsBase64String())) {
                assertRefused(late);
            }
        }
    }

    @Test
    void anOpenConnectionOutlivesItsUser() throws Exception {
        String login = SCRAM + " username=\"bob\" password=\"secret\";";
        try (Admin alice = alice()) {
            get(alice.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "bob", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret")))
                    .all());
            // A client logs in as soon as it is created, so its user must exist by then.
            try (Admin bob = admin("SCRAM-SHA-256", login)) {
                assertThat(get(bob.describeCluster().clusterId())).isNotEmpty();

                get(alice.alterUserScramCredentials(
                                List.of(new UserScramCredentialDeletion("bob", ScramMechanism.SCRAM_SHA_256)))
                        .all());

                assertThat(get(bob.describeCluster().clusterId())).isNotEmpty();
            }
            try (Admin late = admin("SCRAM-SHA-256", login)) {
                assertRefused(late);
            }
        }
    }

    @Test
    void anOpenConnectionOutlivesATokenThatIsEndedEarly() throws Exception {
        try (Admin alice = alice()) {
            DelegationToken token = get(alice.createDelegationToken().delegationToken());
            try (Admin job = by("SCRAM-SHA-256", token, token.hmacAsBase64String())) {
                assertThat(get(job.describeCluster().clusterId())).isNotEmpty();
                end(token, alice);
                assertThat(get(job.describeCluster().clusterId())).isNotEmpty();
            }
        }
    }
}
