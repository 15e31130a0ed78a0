package io.ottla.compat.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.Target;
import io.ottla.compat.process.TargetKind;
import io.ottla.compat.process.TargetSettings;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A streams group neither creates nor shows a topic for a client that lacks the right to that. */
class StreamsTopicRightsTest {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @TempDir
    private Path folder;

    @ParameterizedTest
    @MethodSource("io.ottla.compat.OwnTarget#kinds")
    void theChangelogNeedsCreateAndTheDescriptionNeedsDescribe(TargetKind kind) throws IOException {
        TargetSettings settings = TargetSettings.in(folder)
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("allow.everyone.if.no.acl.found", "true");
        try (Target target = kind.create(settings)) {
            target.start();
            try (RawStreamsGroup group = new RawStreamsGroup(target, "app");
                    Admin admin = Clients.admin(target)) {
                ResourcePattern cluster =
                        new ResourcePattern(ResourceType.CLUSTER, "kafka-cluster", PatternType.LITERAL);
                ResourcePattern changelog =
                        new ResourcePattern(ResourceType.TOPIC, group.changelog(), PatternType.LITERAL);
                add(admin, cluster, AclPermissionType.ALLOW, AclOperation.ALL);
                add(admin, cluster, AclPermissionType.DENY, AclOperation.CREATE);
                add(admin, changelog, AclPermissionType.ALLOW, AclOperation.DESCRIBE);
                Clients.createTopic(target, group.input(), 1, Map.of());
                Supplier<String> status =
                        () -> group.send(group.join("a")).status().toString();
                Await.until(PATIENCE, status, () -> status.get().contains("Unauthorized to CREATE"));

                add(admin, changelog, AclPermissionType.ALLOW, AclOperation.CREATE);
                Await.until(PATIENCE, status, () -> !status.get().contains("missing"));
                assertThat(group.describe().members()).hasSize(1);

                add(admin, changelog, AclPermissionType.DENY, AclOperation.DESCRIBE);
                Await.until(
                        PATIENCE,
                        () -> "a refusal",
                        () -> group.describe().errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code());
                assertThat(group.describe().toString()).doesNotContain(group.changelog());
            }
        }
    }

    private static void add(
            Admin admin, ResourcePattern resource, AclPermissionType permission, AclOperation operation) {
        Clients.get(admin.createAcls(List.of(
                        new AclBinding(resource, new AccessControlEntry("User:ANONYMOUS", "*", operation, permission))))
                .all());
    }
}
