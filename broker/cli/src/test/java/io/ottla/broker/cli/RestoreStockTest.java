package io.ottla.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.testkit.Await;
import io.ottla.testkit.Guarantee;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The restore of a backup checks its cluster before it changes anything, and so does a dry run. */
@Tag("long")
@Timeout(300)
@Guarantee("backup-gaps")
class RestoreStockTest extends TwoBackupSites {
    private void join(KafkaConsumer<String, String> consumer) throws Exception {
        fresh.site.create("other", Map.of());
        consumer.subscribe(List.of("other"));
        while (consumer.assignment().isEmpty()) {
            consumer.poll(Duration.ofMillis(20));
        }
    }

    @Test
    void aRunningConsumerHasToStopFirst() throws Exception {
        old.succeed("create");
        try (var consumer = fresh.site.consumer("billing")) {
            join(consumer);
            assertThat(refusal()).contains("billing has members", "Stop its consumers");
        }
        fresh.succeed("restore");
        assertBillingGoesOn();
    }

    @Test
    void aRunningConsumerCanBeLeftWithoutOffsets() throws Exception {
        old.succeed("create");
        try (var consumer = fresh.site.consumer("billing")) {
            join(consumer);
            fresh.succeed("restore", "--accept", advised("--accept", refusal()));
            assertThat(fresh.site.send("orders", "new")).isEqualTo(2);
            refusal();
        }
    }

    @Test
    void aFinishedRestoreCanBeRepeatedBesideItsConsumers() throws Exception {
        old.succeed("create");
        fresh.succeed("restore");
        try (var consumer = fresh.site.consumer("billing")) {
            join(consumer);
            fresh.succeed("restore");
        }
    }

    @Test
    void aConsumerThatStartsDuringTheRestoreSkipsNothing() throws Exception {
        new Denials(old.site.admin).deny(ResourceType.GROUP, "unused", AclOperation.DELETE);
        old.succeed("create");
        try (var consumer = fresh.site.consumer("billing")) {
            assertThat(fresh.runWith("restore", "which only --acls restores", () -> join(consumer))
                            .err())
                    .contains("has members");
        }
        fresh.site.commit("billing", "orders", new OffsetAndMetadata(2));

        fresh.succeed("restore");
        assertBillingGoesOn();
    }

    @ParameterizedTest
    @CsvSource({
        "GROUP, billing, READ",
        "GROUP, billing, ALTER_CONFIGS",
        "TOPIC, orders, READ",
        "TOPIC, orders, DESCRIBE",
        "TOPIC, orders, ALTER_CONFIGS",
        "CLUSTER, kafka-cluster, ALTER_CONFIGS"
    })
    void aMissingRightShowsBeforeAnyChange(ResourceType type, String name, AclOperation right) throws Exception {
        old.site.configure(
                new ConfigResource(ConfigResource.Type.GROUP, "billing"), "consumer.session.timeout.ms", "50000");
        var quota = new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of("user", "alice")),
                List.of(new ClientQuotaAlteration.Op("request_percentage", 12.5)));
        old.site.admin.alterClientQuotas(List.of(quota)).all().get();
        new Denials(old.site.admin).allowAll();
        old.succeed("create");
        Denials denials = new Denials(fresh.site.admin);
        denials.deny(type, name, right);

        refusal("--quotas");
        denials.allowAll();
        fresh.succeed("restore", "--quotas");
        assertBillingGoesOn();
    }

    @Test
    void aRestoredDenialForARangeIsInForce() throws Exception {
        var secret = new ResourcePattern(ResourceType.GROUP, "secret", PatternType.LITERAL);
        var acls = List.of(
                new AclBinding(
                        secret, new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.ALLOW)),
                new AclBinding(
                        secret,
                        new AccessControlEntry("User:*", "127.0.0.0/8", AclOperation.DELETE, AclPermissionType.DENY)));
        old.site.admin.createAcls(acls).all().get();
        Await.until(() ->
                old.site.admin.describeAcls(AclBindingFilter.ANY).values().get().containsAll(acls));
        old.succeed("create");

        fresh.succeed("restore", "--acls");

        assertThatThrownBy(() -> fresh.site
                        .admin
                        .deleteConsumerGroups(List.of("secret"))
                        .all()
                        .get())
                .hasCauseInstanceOf(GroupAuthorizationException.class);
    }

    @Test
    void aclsNeedAnAuthorizer() throws Exception {
        new Denials(old.site.admin).deny(ResourceType.GROUP, "unused", AclOperation.DELETE);
        old.succeed("create");
        try (BackupSite open = new BackupSite(old.folder, Map.of())) {
            assertThat(open.fail("restore", "--acls", "--dry-run")).contains("ACLs");
        }
    }

    @Test
    void recordsDoNotArriveBesideOtherSchemas() throws Exception {
        addSchemas(old, "paid");
        old.site.send("orders", "\0\0\0\0\7payload");
        old.site.create("plain", Map.of());
        old.site.send("plain", "text");
        old.succeed("create");
        assertThat(fresh.succeed("restore", "--topic", "orders=copy")).contains("[topic:_schemas]");
        try (var withRegistry = new BackupSite(old.folder, Map.of(SchemasOption.KEY, "127.0.0.1:0"))) {
            withRegistry.succeed("restore", "--topic", "plain");
            assertThat(withRegistry.fail("restore", "--topic", "orders")).contains("--accept topic:_schemas");
        }
        addSchemas(fresh, "refunded");
        assertThat(refusal("--exclude", "_schemas")).contains("another topic of that name");

        fresh.delete("_schemas");
        fresh.succeed("restore", "--topic", "_schemas");
        assertThat(fresh.succeed("restore", "--topic", "orders")).doesNotContain("Missing");
    }

    @Test
    void recordsThatWereAboutToExpireStayForAnHour() throws Exception {
        old.site.create("brief", Map.of("retention.ms", "60000"));
        old.succeed("create");
        fresh.succeed("restore");
        assertThat(Long.parseLong(fresh.site.config("brief", "retention.ms"))).isGreaterThanOrEqualTo(3_660_000);
    }
}
