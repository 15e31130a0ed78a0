package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
import io.ottla.testkit.FreePorts;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.DescribeAclsResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a copy without its ACLs gets no readers that the original's ACLs keep out. */
@Tag("full")
@Timeout(120)
class ExposedCopiesTest {
    private static final String AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    private static final Map<String, String> CLOSED =
            Map.of("authorizer.class.name", AUTHORIZER, "super.users", "User:ANONYMOUS");
    private static final Map<String, String> OPEN_WITHOUT_ACL = Map.of(
            "authorizer.class.name",
            AUTHORIZER,
            "super.users",
            "User:ANONYMOUS",
            "allow.everyone.if.no.acl.found",
            "true");

    @TempDir
    Path folder;

    private static void add(MirrorSites.Site site, AclPermissionType permission, String user, String topic)
            throws Exception {
        var acl = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, topic, PatternType.LITERAL),
                new AccessControlEntry(user, "*", AclOperation.READ, permission));
        site.admin.createAcls(List.of(acl)).all().get();
        Await.until(() ->
                site.admin.describeAcls(AclBindingFilter.ANY).values().get().contains(acl));
    }

    @Test
    void aRestoreUnderAnotherNameEscapesNoDenial() throws Exception {
        try (var backup = new BackupSite(folder, CLOSED)) {
            backup.site.create("salaries", Map.of());
            add(backup.site, AclPermissionType.ALLOW, "User:*", "*");
            add(backup.site, AclPermissionType.DENY, "User:eve", "salaries");
            backup.succeed("create");

            assertThat(backup.fail("restore", "--topic", "salaries=before"))
                    .contains("User:eve", "--accept acls:before");

            backup.succeed("restore", "--topic", "salaries=before", "--acls");
            backup.delete("salaries");
            backup.succeed("restore", "--topic", "salaries");
        }
    }

    /** Copies would number topics times patterns, and would outlast the removal of a pattern. */
    @Test
    void aPatternThatStillCoversARestoredTopicIsNotCopied() throws Exception {
        var prefixed = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "sal", PatternType.PREFIXED),
                new AccessControlEntry("User:eve", "*", AclOperation.READ, AclPermissionType.DENY));
        try (var backup = new BackupSite(folder, CLOSED)) {
            backup.site.create("salaries", Map.of());
            backup.site.admin.createAcls(List.of(prefixed)).all().get();
            add(backup.site, AclPermissionType.ALLOW, "User:*", "*");
            backup.succeed("create");

            assertThat(backup.succeed("restore", "--topic", "salaries=salaries-before", "--acls"))
                    .doesNotContainPattern("Restored \\d+ ACL");
            assertThat(backup.succeed("restore", "--topic", "salaries=before", "--acls"))
                    .contains("Restored 1 ACL.");

            var denial = new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, "before", PatternType.LITERAL), prefixed.entry());
            Await.until(() -> !backup.site
                    .admin
                    .describeAcls(denial.toFilter())
                    .values()
                    .get()
                    .isEmpty());
        }
    }

    @Test
    void aRestoreLeavesNoGuardedTopicOpenToAll() throws Exception {
        try (var backup = new BackupSite(folder, OPEN_WITHOUT_ACL)) {
            backup.site.create("salaries", Map.of());
            backup.site.create("menu", Map.of());
            add(backup.site, AclPermissionType.ALLOW, "User:payroll", "salaries");
            backup.succeed("create");

            assertThat(backup.fail("restore", "--topic", "salaries=before")).contains("open to all users");

            backup.succeed("restore", "--topic", "menu=old-menu");
            backup.succeed("restore", "--topic", "salaries=before", "--accept", "acls:before");
        }
    }

    @Test
    void aRestoreOfAGuardedTopicIntoAClusterWithoutAnAuthorizerNeedsConsent() throws Exception {
        try (var old = new BackupSite(folder, CLOSED)) {
            old.site.create("salaries", Map.of());
            add(old.site, AclPermissionType.ALLOW, "User:payroll", "salaries");
            old.succeed("create");
        }
        try (var open = new BackupSite(folder, Map.of())) {
            assertThat(open.fail("restore")).contains("open to all users", "--accept acls:salaries");

            open.succeed("restore", "--accept", "acls");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMirrorOfAGuardedTopicInAClusterWithoutAnAuthorizerNeedsConsent(boolean wantsNoAcls) throws Exception {
        Map<String, String> ofMirror = wantsNoAcls
                ? Map.of("ottla.defaults", "ottla", "authorizer.class.name", "")
                : Map.of("ottla.defaults", "ottla");
        try (var sites = new MirrorSites(CLOSED, Map.of(), ofMirror)) {
            sites.source.create("salaries", Map.of());
            add(sites.source, AclPermissionType.ALLOW, "User:payroll", "salaries");

            CommandRun start = sites.run("start", "old", "--topics", "salaries");

            assertThat(start.exitCode()).as(start.toString()).isEqualTo(wantsNoAcls ? 0 : 1);
            assertThat(start.err().contains("authorizer.class.name")).isNotEqualTo(wantsNoAcls);
        }
    }

    @Test
    void aMirrorInAClusterWithoutAnAuthorizerNeedsConsentIfTheSourceHidesItsAcls() throws Exception {
        int port = FreePorts.pick();
        try (var proxy = new SourceProxy(port);
                var sites = new MirrorSites(
                        Map.of(
                                "listeners",
                                "PLAINTEXT://127.0.0.1:" + port,
                                "advertised.listeners",
                                "PLAINTEXT://" + proxy.address()),
                        Map.of(),
                        Map.of("ottla.defaults", "ottla"))) {
            sites.source.create("salaries", Map.of());
            proxy.changesCommands = true;
            proxy.answers = response -> {
                if (response instanceof DescribeAclsResponse acls) {
                    acls.errorCode(ErrorCode.CLUSTER_AUTHORIZATION_FAILED.code());
                }
            };

            CommandRun start = sites.run("start", "old", "--topics", "salaries");

            assertThat(start.exitCode()).as(start.toString()).isEqualTo(1);
            assertThat(start.err()).contains("ACLs cannot be read", "authorizer.class.name");
        }
    }

    @Test
    void restoredDeadLettersKeepTheReadersOfTheirSource() throws Exception {
        try (var backup = new BackupSite(folder, CLOSED)) {
            backup.site.create("salaries", Map.of());
            backup.site.create("dlq.of.salaries", Map.of());
            add(backup.site, AclPermissionType.ALLOW, "User:*", "*");
            add(backup.site, AclPermissionType.DENY, "User:eve", "salaries");
            backup.succeed("create");

            assertThat(backup.fail("restore", "--topic", "dlq.of.salaries=letters"))
                    .contains("--accept acls:letters");
            assertThat(backup.fail("restore", "--topic", "dlq.of.salaries=letters", "--acls"))
                    .contains("--accept acls:letters");
            assertThat(backup.fail("restore", "--topic", "dlq.of.salaries=dlq.of.before", "--acls"))
                    .contains("User:eve", "--accept acls:dlq.of.before");

            backup.succeed("restore", "--topic", "salaries=before,dlq.of.salaries=dlq.of.before", "--acls");
            backup.delete("dlq.of.salaries");
            backup.succeed("restore", "--topic", "dlq.of.salaries");
        }
    }

    @Test
    void mirroredDeadLettersWaitForTheAclsOfTheirSource() throws Exception {
        try (var sites = new MirrorSites(CLOSED, Map.of(), OPEN_WITHOUT_ACL)) {
            add(sites.source, AclPermissionType.ALLOW, "User:payroll", "salaries");
            sites.source.create("dlq.of.salaries", Map.of());

            assertThat(sites.run("start", "old", "--topics", "dlq.*").err()).contains("open to all users", "--acls");

            assertThat(sites.run("start", "old", "--topics", "dlq.*", "--acls").err())
                    .contains("open to all users", "add that topic");

            sites.source.create("salaries", Map.of());
            sites.succeed("start", "old", "--topics", ".*salaries", "--acls");
            Await.until(() -> sites.mirror.admin.listTopics().names().get().size() == 2);
        }
    }

    @Test
    void aMirrorThatWouldBeOpenToAllWaitsForItsAcls() throws Exception {
        try (var sites = new MirrorSites(CLOSED, Map.of(), OPEN_WITHOUT_ACL)) {
            sites.succeed("start", "old", "--topics", "salaries");
            add(sites.source, AclPermissionType.ALLOW, "User:payroll", "salaries");
            sites.source.create("salaries", Map.of());

            Await.until(() -> sites.succeed("status").matches("(?s).*(open to all users|copying).*"));
            assertThat(sites.mirror.admin.listTopics().names().get()).isEmpty();
            assertThat(sites.run("start", "old", "--topics", "salaries").err())
                    .contains("nothing was changed", "open to all users", "--acls");

            sites.succeed("start", "old", "--topics", "salaries", "--acls");
        }
    }
}
