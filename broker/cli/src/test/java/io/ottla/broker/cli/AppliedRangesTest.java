package io.ottla.broker.cli;

import static io.ottla.broker.cli.RangeSites.GUARDED;
import static io.ottla.broker.cli.RangeSites.TOPIC;
import static io.ottla.broker.cli.RangeSites.aclsOf;
import static io.ottla.broker.cli.RangeSites.authorization;
import static io.ottla.broker.cli.RangeSites.denial;
import static io.ottla.broker.cli.RangeSites.grant;
import static io.ottla.broker.cli.RangeSites.store;
import static io.ottla.broker.cli.RangeSites.withoutRanges;
import static io.ottla.broker.provision.Resources.topic;
import static io.ottla.broker.provision.Resources.user;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.controller.access.Acl;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.testkit.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests address ranges in {@code apply}, {@code export}, {@code acls} and {@code move-check}. */
@Tag("full")
@Timeout(120)
class AppliedRangesTest {
    @TempDir
    private Path folder;

    private MirrorSites.Site site;

    private DeclaringUser start(Map<String, String> settings) {
        site = new MirrorSites.Site(settings, Map.of());
        return DeclaringUser.at(site.broker);
    }

    @AfterEach
    void stop() {
        site.close();
    }

    private String acls(String... words) {
        var all = Stream.of(
                Stream.of("acls"),
                Stream.of(words),
                Stream.of(DeclaringUser.at(site.broker).address()));
        CommandRun run =
                CommandRun.of(AclsProgram::new, all.flatMap(part -> part).toArray(String[]::new));
        assertThat(run.exitCode()).as(run.toString()).isZero();
        return run.out() + run.err();
    }

    @Test
    void rangesAreAppliedExportedListedAndRevoked() throws IOException {
        DeclaringUser admin = start(GUARDED);
        Acl[] acls = {denial("10.9.0.0/16"), grant("10.0.0.0/8"), grant("::/0"), grant("[2001:db8::1]/32")};

        admin.applyWith(0, user("shop", authorization(acls)));
        Await.until(() -> aclsOf(site.broker).size() == acls.length);

        assertThat(aclsOf(site.broker)).containsExactlyInAnyOrder(acls);
        String exported = admin.export().out();
        assertThat(exported).contains("10.9.0.0/16", "::/0");
        admin.applyWith(0, exported, "--check");
        assertThat(acls("list")).contains("10.9.0.0/16", "10.0.0.0/8", "::/0", "[2001:db8::1]/32");
        acls("revoke", "shop", "--all");
        assertThat(aclsOf(site.broker)).containsExactly(denial("10.9.0.0/16"));
    }

    @Test
    void aRangeAtAnOlderMetadataVersionIsRefusedBeforeAnyChange() throws IOException {
        DeclaringUser admin = start(withoutRanges(folder, GUARDED));
        String resources = topic(TOPIC, "") + user("shop", authorization(denial("10.0.0.0/8"), grant("*")));

        assertThat(admin.applyWith(1, resources, "--dry-run")).contains("10.0.0.0/8 needs metadata.version 4.4-IV1");
        admin.applyWith(1, resources, "--force");

        assertThat(admin.export().out()).isEmpty();
    }

    @Test
    void anInvalidRangeIsRefusedAndANameIsNoted() {
        DeclaringUser admin = start(GUARDED);

        assertThat(admin.applyWith(1, user("shop", authorization(grant("10.0.0.0/33"))), "--dry-run"))
                .contains("not '10.0.0.0/33'");
        assertThat(admin.applyWith(0, user("shop", authorization(grant("shop.example"))), "--dry-run"))
                .contains("the host shop.example in an ACL of the user shop is neither");
    }

    @Test
    void aPlugInGetsANoteAndNoGrantAfterARefusedDenial() throws IOException {
        Map<String, String> settings = withoutRanges(folder, GUARDED);
        settings.put("authorizer.class.name", MirroredAclsTest.OwnRules.class.getName());
        DeclaringUser admin = start(settings);
        String resources = user("shop", authorization(denial("10.0.0.0/8"), grant("*")));

        assertThat(admin.applyWith(0, resources, "--dry-run")).contains("may refuse or ignore", "10.0.0.0/8");
        admin.applyWith(1, resources);

        assertThat(aclsOf(site.broker)).isEmpty();
    }

    @Test
    void moveCheckNotesTheHostsThatChangeTheirMeaning() throws IOException {
        DeclaringUser admin = start(withoutRanges(folder, GUARDED));
        store(site.broker, grant("10.0.0.0/8"), grant("10.0.0.0/33"), denial("fe80:0:0:0:0:0:0:1%2"));

        assertThat(CommandRun.of(MoveCheckProgram::new, "move-check", admin.address())
                        .out())
                .contains("takes effect in Ottla", "10.0.0.0/8")
                .doesNotContain("10.0.0.0/33", "1%2");
    }

    @Test
    void moveCheckNotesThatKafkaIgnoresTheAclsOfAGroup() throws IOException {
        DeclaringUser admin = start(GUARDED);
        byte topic = ResourceKind.TOPIC.code();
        store(site.broker, new Acl(topic, TOPIC, Acl.LITERAL, "Group:payments", "*", Operation.READ.code(), Acl.DENY));

        assertThat(CommandRun.of(MoveCheckProgram::new, "move-check", admin.address())
                        .out()
                        .replaceAll("\\s+", " "))
                .contains("Kafka's own authorizer ignores the ACLs of \"Group:payments\"");
    }
}
