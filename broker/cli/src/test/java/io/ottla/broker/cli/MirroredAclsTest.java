package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.testkit.Await;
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
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests {@code ottla mirror start --acls}. */
@Tag("full")
@Timeout(120)
class MirroredAclsTest {
    private static final Map<String, String> GUARDED = Map.of(
            "authorizer.class.name",
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "super.users",
            "User:ANONYMOUS");

    public static final class OwnRules extends StandardAuthorizer {}

    @Test
    void aSingleNodeWithAPlugInRefusesToCopyAcls() throws Exception {
        var withPlugIn = Map.of("authorizer.class.name", OwnRules.class.getName(), "super.users", "User:ANONYMOUS");
        try (MirrorSites sites = new MirrorSites(GUARDED, Map.of(), withPlugIn)) {
            sites.source.create("salaries", Map.of());

            CommandRun run = sites.run("start", "old", "--topics", "salaries", "--acls");

            assertThat(run.err()).contains("nothing was changed", "plug-in");
        }
    }

    @Test
    void aMirrorNeverExistsWithoutItsAcls() throws Exception {
        var denial = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "salaries", PatternType.LITERAL),
                new AccessControlEntry("User:eve", "*", AclOperation.READ, AclPermissionType.DENY));
        try (MirrorSites sites = new MirrorSites(GUARDED, Map.of(), GUARDED)) {
            sites.source.admin.createAcls(List.of(denial)).all().get();
            sites.source.create("salaries", Map.of());

            sites.succeed("start", "old", "--topics", "salaries", "--acls");

            assertThat(sites.mirror
                            .admin
                            .describeAcls(AclBindingFilter.ANY)
                            .values()
                            .get())
                    .containsExactly(denial);
        }
    }

    @Test
    void thePromotionOfTheLastMirrorEndsTheCopyingOfAcls() throws Exception {
        var grant = new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, "*", PatternType.LITERAL),
                new AccessControlEntry("User:eve", "*", AclOperation.READ, AclPermissionType.ALLOW));
        try (MirrorSites sites = new MirrorSites(GUARDED, Map.of(), GUARDED)) {
            sites.source.create("salaries", Map.of());
            sites.succeed("start", "old", "--topics", "salaries", "--acls");
            sites.succeed("promote", "old", "--topic", "salaries", "--now");

            sites.source.admin.createAcls(List.of(grant)).all().get();
            sites.source.send("salaries", "forgotten");
            // Another choice begins a round that copies ACLs.
            sites.succeed("start", "old", "--topics", "salaries|wages", "--acls");
            Await.until(() -> sites.succeed("status").contains("the source has 1 more record"));

            assertThat(sites.mirror
                            .admin
                            .describeAcls(AclBindingFilter.ANY)
                            .values()
                            .get())
                    .isEmpty();
        }
    }
}
