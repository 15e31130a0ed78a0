package io.ottla.compat.formats;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.FolderOwner;
import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.token.delegation.DelegationToken;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Several brokers use one data folder in turn. The first stores a user and an access control list, and each issues a
 * delegation token. All of these must be in force for the first client of the next broker.
 */
@Tag("long")
class SecurityHandoverTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required";
    private static final String SCRAM = "org.apache.kafka.common.security.scram.ScramLoginModule required";
    private static final String ADMIN = " username=\"admin\" password=\"admin-secret\"";
    private static final Map<String, Object> AS_ADMIN = login("PLAIN", PLAIN + ADMIN + ";");
    private static final Map<String, Object> AS_ALICE =
            login("SCRAM-SHA-512", SCRAM + " username=\"alice\" password=\"alice-secret\";");
    private static final Duration KNOWN_WITHIN = Duration.ofSeconds(60);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.FolderOwner#handovers")
    void credentialsAclsAndTokensStayInForceOnTheNextBroker(List<FolderOwner> chain, boolean killed) {
        List<DelegationToken> tokens = new ArrayList<>();
        for (FolderOwner owner : chain) {
            try (Target target = owner.create(settings())) {
                target.start();
                if (tokens.isEmpty()) {
                    store(target);
                }
                for (DelegationToken token : tokens) {
                    assertThat(topics(target, byToken(token))).containsExactly("open");
                }
                assertThat(topics(target, AS_ALICE)).containsExactly("open");
                assertThat(topics(target, AS_ADMIN)).containsExactlyInAnyOrder("open", "closed");
                tokens.add(newToken(target));
                if (killed) {
                    target.kill();
                } else {
                    target.stop();
                }
            }
        }
    }

    private TargetSettings settings() {
        return TargetSettings.in(folder)
                .with("listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT")
                .with("inter.broker.listener.name", "PLAINTEXT")
                .with("sasl.enabled.mechanisms", "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512")
                .with("sasl.mechanism.inter.broker.protocol", "PLAIN")
                .with("listener.name.plaintext.plain.sasl.jaas.config", PLAIN + ADMIN + " user_admin=\"admin-secret\";")
                .with("listener.name.plaintext.scram-sha-256.sasl.jaas.config", SCRAM + ";")
                .with("listener.name.plaintext.scram-sha-512.sasl.jaas.config", SCRAM + ";")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                // Kafka's broker is anonymous at its own controller.
                .with("super.users", "User:admin;User:ANONYMOUS")
                .with("delegation.token.secret.key", "token-secret");
    }

    private static Map<String, Object> login(String mechanism, String jaas) {
        return Map.of("security.protocol", "SASL_PLAINTEXT", "sasl.mechanism", mechanism, "sasl.jaas.config", jaas);
    }

    private static Map<String, Object> byToken(DelegationToken token) {
        return login(
                "SCRAM-SHA-256",
                "%s username=\"%s\" password=\"%s\" tokenauth=\"true\";"
                        .formatted(SCRAM, token.tokenInfo().tokenId(), token.hmacAsBase64String()));
    }

    private static Admin admin(Target target, Map<String, Object> login) {
        Map<String, Object> settings = new HashMap<>(login);
        settings.put("bootstrap.servers", target.bootstrap());
        return Admin.create(settings);
    }

    private static void store(Target target) {
        try (Admin admin = admin(target, AS_ADMIN)) {
            Clients.get(admin.createTopics(
                            List.of(new NewTopic("open", 1, (short) 1), new NewTopic("closed", 1, (short) 1)))
                    .all());
            Clients.get(admin.alterUserScramCredentials(List.of(new UserScramCredentialUpsertion(
                            "alice", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096), "alice-secret")))
                    .all());
            Clients.get(admin.createAcls(List.of(new AclBinding(
                            new ResourcePattern(ResourceType.TOPIC, "open", PatternType.LITERAL),
                            new AccessControlEntry("User:alice", "*", AclOperation.DESCRIBE, AclPermissionType.ALLOW))))
                    .all());
        }
        awaitLogin(target, AS_ALICE);
    }

    private static DelegationToken newToken(Target target) {
        try (Admin admin = admin(target, AS_ALICE)) {
            DelegationToken token = Clients.get(admin.createDelegationToken().delegationToken());
            awaitLogin(target, byToken(token));
            return token;
        }
    }

    /** Kafka answers before its broker knows the new user or token. */
    private static void awaitLogin(Target target, Map<String, Object> login) {
        Await.until(KNOWN_WITHIN, () -> "the login to be known", () -> {
            try (Admin admin = admin(target, login)) {
                return !Clients.get(admin.describeCluster().clusterId()).isEmpty();
            } catch (SaslAuthenticationException notYet) {
                return false;
            }
        });
    }

    private static Set<String> topics(Target target, Map<String, Object> login) {
        try (Admin admin = admin(target, login)) {
            return Clients.get(admin.listTopics().names());
        }
    }
}
