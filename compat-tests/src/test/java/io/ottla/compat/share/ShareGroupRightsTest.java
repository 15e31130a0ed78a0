package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.testkit.Await;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the rights that the members and the administrators of a share group need. */
class ShareGroupRightsTest extends OnShareGroup {
    private TopicPartition first() {
        return new TopicPartition(name, 0);
    }

    @BeforeEach
    void createOffset() {
        Clients.get(alter());
    }

    @Test
    void readingTheGroupIsNeededToJoinAndToSetOffsets() {
        deny(ResourceType.GROUP, AclOperation.READ);

        assertThat(members.errorOf("a", 0, name)).isEqualTo(Errors.GROUP_AUTHORIZATION_FAILED);
        assertFails(alter(), Errors.GROUP_AUTHORIZATION_FAILED);
        Clients.get(delete());
    }

    @Test
    void deletingTheGroupIsNeededToDeleteOffsets() {
        deny(ResourceType.GROUP, AclOperation.DELETE);

        assertFails(delete(), Errors.GROUP_AUTHORIZATION_FAILED);
        Clients.get(alter());
    }

    /** The admin client would already fail to find the coordinator. */
    @Test
    void describingTheGroupIsNeededToSeeItsMembersAndOffsets() {
        deny(ResourceType.GROUP, AclOperation.DESCRIBE);

        try (ShareConnection connection = new ShareConnection(broker.target())) {
            assertThat(connection
                            .ask(1, new ShareGroupDescribeRequestData().setGroupIds(List.of(name)))
                            .errorCounts())
                    .containsOnlyKeys(Errors.GROUP_AUTHORIZATION_FAILED);
        }
        assertThat(errorsOfDescribingOffsets()).containsOnly(Errors.GROUP_AUTHORIZATION_FAILED);
    }

    @Test
    void readingTheTopicIsNeededToChangeItsOffsets() {
        deny(ResourceType.TOPIC, AclOperation.READ);

        assertFails(alter(), Errors.TOPIC_AUTHORIZATION_FAILED);
        assertFails(delete(), Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(offsets()).containsKey(first());
    }

    @Test
    void aHiddenTopicIsNotShownThroughItsGroup() {
        members.awaitPartitions(3, "a", name);
        deny(ResourceType.TOPIC, AclOperation.DESCRIBE);

        assertThat(members.errorOf("b", 0, name)).isEqualTo(Errors.TOPIC_AUTHORIZATION_FAILED);
        assertFails(admin.describeShareGroups(List.of(name)).all(), Errors.TOPIC_AUTHORIZATION_FAILED);
        assertThat(offsets()).isEmpty();
        assertThat(errorsOfDescribingOffsets()).contains(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    private KafkaFuture<Void> alter() {
        return admin.alterShareGroupOffsets(name, Map.of(first(), 0L)).all();
    }

    private KafkaFuture<Void> delete() {
        return admin.deleteShareGroupOffsets(name, Set.of(name)).all();
    }

    private Set<Errors> errorsOfDescribingOffsets() {
        var topic = new DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic()
                .setTopicName(name)
                .setPartitions(List.of(0));
        var group = new DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup()
                .setGroupId(name)
                .setTopics(List.of(topic));
        try (ShareConnection connection = new ShareConnection(broker.target())) {
            return connection
                    .ask(0, new DescribeShareGroupOffsetsRequestData().setGroups(List.of(group)))
                    .errorCounts()
                    .keySet();
        }
    }

    /** Allows everything but one operation on the group or the topic. */
    private void deny(ResourceType type, AclOperation operation) {
        ResourcePattern resource = new ResourcePattern(type, name, PatternType.LITERAL);
        Clients.get(admin.createAcls(List.of(
                        new AclBinding(
                                resource,
                                new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.ALLOW)),
                        new AclBinding(
                                resource, new AccessControlEntry("User:*", "*", operation, AclPermissionType.DENY))))
                .all());
        var rules = new AclBindingFilter(resource.toFilter(), AccessControlEntryFilter.ANY);
        Await.until(
                WorkQueue.SOON,
                () -> "the rules of " + resource,
                () -> Clients.get(admin.describeAcls(rules).values()).size() == 2);
    }
}
