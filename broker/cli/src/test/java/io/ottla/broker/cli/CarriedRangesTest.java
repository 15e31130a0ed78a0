package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.ottla.testkit.Await;
import java.net.InetAddress;
import java.net.NetworkInterface;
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
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** The plug-in is Kafka's own authorizer, so both must give the same verdicts. */
    @ParameterizedTest
    @ValueSource(classes = {StandardAuthorizer.class, MirroredAclsTest.OwnRules.class})
    void aClientOnIpv6IsOnlyInRangesOfIpv6(Class<?> authorizer) throws Exception {
        assumeTrue(NetworkInterface.getByInetAddress(InetAddress.getAllByName("::1")[0]) != null, "needs IPv6");
        Map<String, String> settings = new HashMap<>(Denials.SETTINGS);
        settings.put("authorizer.class.name", authorizer.getName());
        settings.put("listeners", "PLAINTEXT://[::1]:0");
        List<AclBinding> acls = List.of(
                acl("::/64", AclOperation.ALL, AclPermissionType.ALLOW),
                acl("0.0.0.0/0", AclOperation.ALL, AclPermissionType.DENY),
                acl("::2/127", AclOperation.ALL, AclPermissionType.DENY),
                acl("::/127", AclOperation.ALTER_CONFIGS, AclPermissionType.DENY));
        try (var node = new BackupSite(folder, settings)) {
            node.site.create("salaries", Map.of());
            node.site.admin.createAcls(acls).all().get();
            Await.until(() -> aclsOf(node.site).containsAll(acls));

            assertThat(node.site.send("salaries", "allowed")).isZero();
            assertThatThrownBy(() -> node.site.configure("salaries", "retention.ms", "1000"))
                    .hasCauseInstanceOf(TopicAuthorizationException.class);
        }
    }

    @Test
    void aRestoreAddsNoAclToAClusterWithoutRanges() throws Exception {
        Path backup = Files.createDirectory(folder.resolve("backup"));
        try (var source = new BackupSite(backup, Denials.SETTINGS);
                var target = new BackupSite(backup, RangeSites.withoutRanges(folder, Denials.SETTINGS))) {
            createGuardedTopic(source.site);
            source.succeed("create");

            assertThat(target.fail("restore", "--acls")).contains("127.0.0.0/8", "metadata.version");
            assertThat(aclsOf(target.site)).isEmpty();
        }
    }

    @Test
    void aRestoreLeavesOutAnInvalidHostUnlessItsResourceWouldBeOpen() throws Exception {
        try (var source = new BackupSite(folder, RangeSites.GUARDED);
                var target = new BackupSite(folder, RangeSites.GUARDED)) {
            source.site.create(RangeSites.TOPIC, Map.of());
            RangeSites.store(source.site.broker, RangeSites.grant("10.0.0.0/33"));
            source.succeed("create");

            assertThat(target.fail("restore", "--acls")).contains("10.0.0.0/33", "may be open to all users");
            assertThat(target.site.admin.listTopics().names().get()).isEmpty();

            RangeSites.store(target.site.broker, RangeSites.grant("10.0.0.0/8"));
            assertThat(target.succeed("restore", "--acls")).contains("Left out the ACL");
            assertThat(RangeSites.aclsOf(target.site.broker)).containsExactly(RangeSites.grant("10.0.0.0/8"));
        }
    }
}
