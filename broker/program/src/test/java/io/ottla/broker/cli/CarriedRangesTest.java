package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that a denial for an address range is not lost on its way to a plug-in or a restored cluster. */
@Tag("full")
@Timeout(120)
class CarriedRangesTest {
    private static final List<AclBinding> ACLS = List.of(
            acl("*", AclOperation.ALL, AclPermissionType.ALLOW),
            acl("127.0.0.0/8", AclOperation.ALTER_CONFIGS, AclPermissionType.DENY));

    @TempDir
    private Path folder;

    private static AclBinding acl(String host, AclOperation operation, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "salaries", PatternType.LITERAL),
                new AccessControlEntry("User:*", host, operation, permission));
    }

    private static List<AclBinding> aclsOf(MirrorSites.Site site) throws Exception {
        return List.copyOf(
                site.admin.describeAcls(AclBindingFilter.ANY).values().get());
    }

    private static void createGuardedTopic(MirrorSites.Site site) throws Exception {
        site.create("salaries", Map.of());
        site.admin.createAcls(ACLS).all().get();
        Await.until(() -> aclsOf(site).containsAll(ACLS));
    }

    /** Formats a log directory with a metadata.version that has no ranges, and returns its node's settings. */
    private Map<String, String> nodeWithoutRanges() throws IOException {
        Path data = folder.resolve("data");
        Path config = Files.writeString(folder.resolve("server.properties"), "node.id=1\nlog.dirs=" + data + "\n");
        CommandRun format = CommandRun.of(
                FormatProgram::new, "format", "-t", "one", "-c", config.toString(), "-s", "--release-version", "4.3");
        assertThat(format.exitCode()).as(format.toString()).isZero();
        Map<String, String> settings = new HashMap<>(Denials.SETTINGS);
        settings.put("log.dir", data.toString());
        return settings;
    }

    @Test
    void aPlugInAppliesTheDenial() throws Exception {
        Map<String, String> settings = new HashMap<>(Denials.SETTINGS);
        settings.put("authorizer.class.name", MirroredAclsTest.OwnRules.class.getName());
        try (var node = new BackupSite(folder, settings)) {
            createGuardedTopic(node.site);

            var topic = new ConfigResource(ConfigResource.Type.TOPIC, "salaries");
            assertThatThrownBy(() -> node.site.configure(topic, "retention.ms", "1000"))
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void aRestoreAddsNoAclToAClusterWithoutRanges() throws Exception {
        Path backup = Files.createDirectory(folder.resolve("backup"));
        try (var source = new BackupSite(backup, Denials.SETTINGS);
                var target = new BackupSite(backup, nodeWithoutRanges())) {
            createGuardedTopic(source.site);
            source.succeed("create");

            assertThat(target.fail("restore", "--acls")).contains("127.0.0.0/8", "metadata.version");
            assertThat(aclsOf(target.site)).isEmpty();
        }
    }
}
