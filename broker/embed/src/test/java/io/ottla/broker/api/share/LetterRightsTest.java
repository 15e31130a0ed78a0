package io.ottla.broker.api.share;

import static org.apache.kafka.clients.consumer.AcknowledgeType.REJECT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import io.ottla.testkit.Await;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Dead letters that need no setting are read only by users who may read their source. */
@Timeout(120)
@Tag("full")
class LetterRightsTest {
    private static final String MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String LONG_OPEN = "x".repeat(248) + "o";
    private static final String LONG_SECRET = "x".repeat(248) + "s";
    private static final List<String> SOURCES = List.of("open", "secret", "a.b", LONG_OPEN, LONG_SECRET);

    @Test
    void wildcardsAndPrefixesOpenOnlyTheLettersOfReadableTopics() throws Exception {
        try (Ottla broker =
                Ottla.start(DefaultQueue.withDefaults(Settings.builder().temporaryData())
                        .set("listeners", "SASL_PLAINTEXT://localhost:0")
                        .set("sasl.enabled.mechanisms", "PLAIN")
                        .set("sasl.mechanism.inter.broker.protocol", "PLAIN")
                        .set("security.inter.broker.protocol", "SASL_PLAINTEXT")
                        .set(
                                "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                                MODULE + "username=root password=pw user_root=pw user_wild=pw user_prefixed=pw;")
                        .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .set("super.users", "User:root")
                        .build())) {
            DefaultQueue root = as("root", broker);
            grant(root);
            Map<String, String> letters = rejectOneJobOfEachSource(root);

            for (String user : List.of("wild", "prefixed")) {
                DefaultQueue reader = as(user, broker);
                for (String source : List.of("open", LONG_OPEN)) {
                    assertThat(reader.first(letters.get(source)).value()).isEqualTo(source);
                }
                for (String source : List.of("secret", "a.b", LONG_SECRET)) {
                    assertThatThrownBy(() -> reader.first(letters.get(source)))
                            .isInstanceOf(TopicAuthorizationException.class);
                }
            }
            assertThat(letterTopics(as("prefixed", broker)))
                    .containsExactlyInAnyOrder(letters.get("open"), letters.get(LONG_OPEN));
        }
    }

    /** Returns the topic with each source's letter. The usual name for those of "a.b" collides with another topic. */
    private static Map<String, String> rejectOneJobOfEachSource(DefaultQueue root) throws Exception {
        root.create("dlq_of_a_b");
        for (String source : SOURCES) {
            root.create(source);
            root.send(source, source);
        }
        root.work(SOURCES, SOURCES.size(), job -> REJECT);
        Await.until(() -> letterTopics(root).size() == SOURCES.size());
        Map<String, String> letters = new HashMap<>();
        letterTopics(root).forEach(topic -> letters.put(root.first(topic).value(), topic));
        return letters;
    }

    private static List<String> letterTopics(DefaultQueue root) throws Exception {
        return root.topics().stream().filter(topic -> topic.startsWith("dlq.")).toList();
    }

    private static void grant(DefaultQueue root) throws Exception {
        try (Admin admin = root.admin()) {
            admin.createAcls(List.of(
                            read("wild", "*", PatternType.LITERAL, AclPermissionType.ALLOW),
                            read("wild", "secret", PatternType.LITERAL, AclPermissionType.DENY),
                            read("wild", "a.", PatternType.PREFIXED, AclPermissionType.DENY),
                            read("wild", LONG_SECRET, PatternType.LITERAL, AclPermissionType.DENY),
                            read("prefixed", "dlq.", PatternType.PREFIXED, AclPermissionType.ALLOW),
                            read("prefixed", "op", PatternType.PREFIXED, AclPermissionType.ALLOW),
                            read("prefixed", LONG_OPEN, PatternType.LITERAL, AclPermissionType.ALLOW)))
                    .all()
                    .get();
        }
    }

    private static AclBinding read(String user, String topic, PatternType pattern, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, pattern),
                new AccessControlEntry("User:" + user, "*", AclOperation.READ, permission));
    }

    private static DefaultQueue as(String user, Ottla broker) {
        return new DefaultQueue(Map.of(
                "bootstrap.servers",
                broker.bootstrapServers(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                MODULE + "username=" + user + " password=pw;"));
    }
}
