package io.ottla.broker.cli;

import static io.ottla.broker.provision.Resources.AUTHORIZER;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.Ottla;
import io.ottla.broker.config.Settings;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ottla groups} tells its user what a missing right means for a change, also in a dry run. */
@Timeout(120)
class GroupRightsTest {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);

    private static Ottla broker;
    private static ShortFormUser user;
    private static Admin admin;

    @BeforeAll
    static void start() {
        broker = Ottla.start(Settings.builder()
                .temporaryData()
                .listen("127.0.0.1", 0)
                .set("offsets.topic.num.partitions", "1")
                .set("share.coordinator.state.topic.num.partitions", "1")
                .set("authorizer.class.name", AUTHORIZER)
                .set("allow.everyone.if.no.acl.found", "true")
                .build());
        user = ShortFormUser.at(broker.endpoints().getFirst());
        user.run(0, "topics create orders");
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    @ParameterizedTest
    @CsvSource({
        "classic, READ,   reset --to latest, delete,            Delete",
        "classic, DELETE, delete,            reset --to latest, Read",
        "share,   READ,   reset --to latest, delete,            Delete",
        "share,   DELETE, delete,            reset --to latest, Read"
    })
    void aDryRunNamesTheMissingRight(String type, AclOperation granted, String allowed, String refused, String missing)
            throws Exception {
        String group = type + "-" + granted;
        var stored = type.equals("share")
                ? admin.alterShareGroupOffsets(group, Map.of(FIRST, 0L)).all()
                : admin.alterConsumerGroupOffsets(group, Map.of(FIRST, new OffsetAndMetadata(0)))
                        .all();
        stored.get();
        var grant = new AclBinding(
                new ResourcePattern(ResourceType.GROUP, group, PatternType.LITERAL),
                new AccessControlEntry("User:ANONYMOUS", "*", granted, AclPermissionType.ALLOW));
        admin.createAcls(List.of(grant)).all().get();
        // This command returns when the broker shows its ACL, and so also the earlier ACL.
        user.run(0, "acls grant other --group " + group);

        assertThat(user.run(1, "groups " + refused + " " + group + " --dry-run"))
                .contains("needs the right " + missing + " on the group " + group)
                .doesNotContain("Would");
        user.run(0, "groups " + allowed + " " + group + " --force");
    }

    @Test
    void aDeletionSaysThatOffsetsInHiddenTopicsGoToo() throws Exception {
        user.run(0, "topics create secret");
        var offset = new OffsetAndMetadata(0);
        var hidden = new TopicPartition("secret", 0);
        admin.alterConsumerGroupOffsets("hidden", Map.of(hidden, offset)).all().get();
        admin.alterConsumerGroupOffsets("mixed", Map.of(hidden, offset, FIRST, offset))
                .all()
                .get();
        user.run(0, "acls grant other --read secret --force");

        assertThat(user.run(0, "groups delete hidden --dry-run"))
                .contains("shows no offsets", "topics that you may not describe");
        assertThat(user.run(1, "groups delete mixed")).contains("in 1 partition", "topics that you may not describe");
    }
}
