package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.BackupMark;
import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A point carries what it lacks, and each command names that. */
@Tag("long")
@Timeout(300)
@Guarantee("backup-gaps")
class BackupGapsTest extends TwoBackupSites {
    /** Returns the output of a run that saves a complete point, and fails for its gaps. */
    private String createWithGaps(String... options) {
        CommandRun run =
                old.run(Stream.concat(Stream.of("create"), Stream.of(options)).toArray(String[]::new));
        assertThat(run.exitCode()).as(run.toString()).isEqualTo(ExitCode.FAILED);
        assertThat(run.out()).contains("Saved the point");
        return run.out();
    }

    private void assertNamed(String gap, String created) {
        assertThat(created).contains("[" + gap + "]");
        assertThat(old.succeed("list")).contains("[" + gap + "]");
        assertThat(status(old)).contains(gap);
    }

    @Test
    void hiddenGroupsAreAGapUntilTheUserMayDescribeThem() throws Exception {
        Denials denials = new Denials(old.site.admin);
        denials.reserveGroup("*", "User:shop");
        denials.reserveGroup(BackupMark.GROUP, "User:ANONYMOUS");
        denials.deny(ResourceType.CLUSTER, "kafka-cluster", AclOperation.DESCRIBE);
        String created = createWithGaps("--max-age", "1h");
        denials.allowAll();

        assertNamed("hidden-groups", created);
        fresh.succeed("restore", "--dry-run", "--accept", advised("--accept", refusal()));
        fresh.succeed("restore", "--topic", "orders=copy");

        assertThat(old.succeed("create")).doesNotContain("Missing");
        assertThat(status(old)).doesNotContain("backup-");
        fresh.succeed("restore");
        assertBillingGoesOn();
    }

    @Test
    void schemasAreAGapUntilTheyAreSaved() throws Exception {
        addSchemas(old, "paid");
        addTopicWithSchema(old, "invoices");
        createWithGaps("--topics", "orders|invoices");
        String created = createWithGaps("--topics", "orders|invoices");

        assertNamed("topic:_schemas", created);
        assertThat(refusal()).contains("--accept topic:_schemas");
        assertThat(old.succeed("restore", "--topic", "orders=copy")).doesNotContain("_schemas");

        old.succeed("create", "--topics", advised("--topics", created));
        fresh.succeed("restore");
        assertThat(fresh.read("_schemas")).containsExactly("0=paid");
    }

    @Test
    void aPatternThatBacktracksEndsTheRunInsteadOfLeavingOutATopic() throws Exception {
        String hardName = "customerorderfulfilmentnotificationsretry";
        old.site.create(hardName, Map.of());

        CommandRun run = old.run("create", "--topics", "orders|(([a-z]+-?)+[.])+events|customer.*");

        assertThat(run.exitCode()).isEqualTo(ExitCode.FAILED);
        assertThat(run.err()).contains("takes too many steps for the name '" + hardName + "'");
    }

    @Test
    void topicsWithoutSchemasNeedNoRegistry() throws Exception {
        addSchemas(old, "paid");
        assertThat(old.succeed("create", "--topics", "orders")).doesNotContain("_schemas");
        assertThat(status(old)).doesNotContain("backup-");
        fresh.succeed("restore");

        old.site.send("orders", "\0\0\0\0\7payload");
        assertNamed("topic:_schemas", createWithGaps("--topics", "orders"));
    }

    @Test
    void theOtherTopicsOfAnApplicationAreGapsThatCanBeAccepted() throws Exception {
        old.site.create("billing-sums-changelog", Map.of());
        old.site.create("refunds", Map.of());
        old.site.commit("billing", "refunds", new OffsetAndMetadata(0));
        String created = createWithGaps("--exclude", "billing.*|refunds");

        assertNamed("topic:billing-sums-changelog", created);
        assertNamed("topic:refunds", created);
        assertThat(status(old)).contains("backup-gaps");
        old.succeed("create", "--topics", "orders", "--accept", advised("--accept", created));
        assertThat(status(old)).doesNotContain("backup-gaps");
        assertThat(advised("--accept", refusal())).isEqualTo("topic:billing-sums-changelog");
    }

    @Test
    void theDeadLettersOfASavedTopicAreAGap() throws Exception {
        old.site.create("dlq.of.orders", Map.of());

        assertNamed("topic:dlq.of.orders", createWithGaps("--topics", "orders"));
    }

    @Test
    void aTopicWithoutStateIsLeftOutWithoutAWarning() throws Exception {
        old.site.create("logs", Map.of());
        old.site.commit("billing", "logs", new OffsetAndMetadata(0));

        assertNamed("topic:logs", old.succeed("create", "--exclude", "logs"));

        assertThat(status(old)).doesNotContain("backup-gaps");
    }

    @Test
    void aNewClusterWithTheSameIdNeitherHidesNorPrunesTheOldOne() throws Exception {
        old.succeed("create");
        fresh.succeed("create");
        fresh.site.create("young", Map.of());
        fresh.succeed("create", "--full");
        for (int runs = 0; runs < 3; runs++) {
            fresh.succeed("create", "--keep-within", "1ms");
        }
        assertThat(status(fresh)).contains("former-topics");
        assertThat(fresh.fail("restore")).contains("former-topics");

        fresh.succeed("restore", "--to-datetime", advised("--to-datetime", refusal()));
        assertBillingGoesOn();
        assertThat(fresh.succeed("create")).doesNotContain("Missing");
    }

    @Test
    void aWholeRestoreNamesTheTopicsThatHaveJustGone() throws Exception {
        old.site.create("other", Map.of());
        old.succeed("create");
        old.delete("orders");
        old.succeed("create");

        assertThat(fresh.succeed("restore")).contains("--topic brings them back: orders");
        fresh.succeed("restore", "--topic", "orders");
        assertBillingGoesOn();
    }

    @Test
    void aMisspeltPartOfThePatternIsNamed() throws Exception {
        old.site.create("payments", Map.of());
        assertNamed("unmatched-topics", old.succeed("create", "--topics", "(orders|paymnets)"));
        assertThat(fresh.succeed("restore")).contains("paymnets");
    }

    @ParameterizedTest
    @CsvSource({
        "CLUSTER, kafka-cluster, DESCRIBE_CONFIGS, quotas, 0",
        "CLUSTER, kafka-cluster, DESCRIBE, acls, 0",
        "TOPIC, secret, DESCRIBE, hidden-topics, 0",
        "TOPIC, _schemas, DESCRIBE, hidden-schemas, 1"
    })
    void aMissingRightIsNamed(ResourceType type, String name, AclOperation right, String gap, int restoreCode)
            throws Exception {
        addTopicWithSchema(old, "invoices");
        Denials denials = new Denials(old.site.admin);
        denials.deny(type, name, right);
        String created = createWithGaps();
        assertNamed(gap, created);
        old.succeed("create", "--accept", advised("--accept", created));
        denials.allowAll();

        assertThat(fresh.run("restore", "--dry-run").exitCode()).isEqualTo(restoreCode);
        assertThat(fresh.succeed("restore", "--accept", gap)).contains("[" + gap + "]");
        assertThat(old.succeed("create")).doesNotContain("Missing");
    }

    @Test
    void usersAreNamedUntilTheyHaveAPassword() throws Exception {
        var alice = new UserScramCredentialUpsertion(
                "alice", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4096), "secret");
        old.site.admin.alterUserScramCredentials(List.of(alice)).all().get();
        Await.until(
                () -> !old.site.admin.describeUserScramCredentials().all().get().isEmpty());

        assertNamed("passwords", old.succeed("create"));
        assertThat(status(old)).doesNotContain("backup-gaps");
        assertThat(fresh.succeed("restore", "--dry-run")).contains("[user:alice]");
        fresh.site.admin.alterUserScramCredentials(List.of(alice)).all().get();
        Await.until(() -> !fresh.succeed("restore", "--dry-run").contains("alice"));
    }
}
