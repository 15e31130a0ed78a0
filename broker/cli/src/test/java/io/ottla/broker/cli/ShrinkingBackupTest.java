package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.BackupMark;
import java.util.Map;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A backup fails when its user may no longer see a topic or a group that the last point has. */
@Tag("long")
@Timeout(300)
class ShrinkingBackupTest extends TwoBackupSites {

    private void hide(String topic) throws Exception {
        new Denials(old.site.admin).deny(ResourceType.TOPIC, topic, AclOperation.DESCRIBE);
    }

    private void allowAll() throws Exception {
        new Denials(old.site.admin).allowAll();
    }

    @Test
    void aHiddenTopicFailsEachRunAndKeepsItsPointsUntilTheRightIsBack() throws Exception {
        old.site.create("other", Map.of());
        old.succeed("create");
        hide("orders");

        assertThat(old.fail("create", "--keep-within", "1ms")).contains("orders");
        assertThat(old.fail("create", "--full")).contains("orders");
        assertThat(old.fail("create", "--keep-within", "1ms")).contains("orders");

        assertThat(old.objects("points")).hasSize(4);
        assertThat(old.fail("list", "--max-age", "1h")).contains("orders");
        assertThat(status(old)).contains("backup-gaps", "denied-topic:orders");
        assertThat(refusal()).contains("lacks records of orders");

        allowAll();
        old.succeed("create");
        old.succeed("list", "--max-age", "1h");
        assertThat(status(old)).doesNotContain("backup-");
    }

    @Test
    void aPointWithoutTopicsIsNoFreshBackup() throws Exception {
        old.succeed("create");
        hide("orders");

        old.fail("create");
        old.fail("list", "--max-age", "1h");
    }

    @Test
    void aFirstRunThatMaySeeNoTopicFails() throws Exception {
        hide("orders");

        assertThat(old.fail("create")).contains("no topic");
    }

    @Test
    void aTopicThatIsHiddenOnPurposeIsAcceptedOnce() throws Exception {
        old.site.create("other", Map.of());
        old.succeed("create");
        hide("orders");

        old.succeed("create", "--accept", advised("--accept", old.run("create").out()));

        old.succeed("create", "--accept", "hidden-topics");
        old.succeed("list", "--max-age", "1h");
    }

    @Test
    void aDeletedTopicIsNoFailureEvenIfItsRightsAreGoneToo() throws Exception {
        old.site.create("other", Map.of());
        old.succeed("create");
        old.delete("orders");
        hide("orders");

        // The denial would also hide a new topic of that name.
        assertThat(old.succeed("create", "--accept", "hidden-topics")).doesNotContain("denied-topic");
        old.succeed("list", "--max-age", "1h");
    }

    @Test
    void aHiddenGroupFailsEachRunAndKeepsItsOffsets() throws Exception {
        old.succeed("create");
        Denials denials = new Denials(old.site.admin);
        denials.reserveGroup("billing", "User:shop");
        denials.deny(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE);

        assertThat(old.fail("create")).contains("billing");
        CommandRun again = old.run("create", "--full");
        assertThat(again.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(old.fail("list", "--max-age", "1h")).contains("billing");
        fresh.succeed("restore", "--accept-incomplete");
        assertBillingGoesOn();

        old.succeed("create", "--accept", advised("--accept", again.out()));
        old.succeed("create", "--accept", "acls");
        assertThat(old.site.committed(BackupMark.GROUP, "orders").metadata()).doesNotContain("denied");
    }
}
