package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.clients.Clients;
import io.ottla.compat.process.TargetKind;
import io.ottla.testkit.Await;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests how the admin client reads, changes and deletes the offsets of a share group, and the group itself. */
@ExtendWith(ShareCells.class)
class ShareGroupAdminTest extends OnShareGroup {
    private TopicPartition first() {
        return new TopicPartition(name, 0);
    }

    private KafkaFuture<Void> startAt(long offset) {
        return admin.alterShareGroupOffsets(name, Map.of(first(), offset)).all();
    }

    @Test
    void settingAnOffsetCreatesTheGroup() {
        queue.append(10);

        Clients.get(startAt(4));

        assertThat(offsets()).containsOnlyKeys(first());
        assertThat(offsets().get(first()).startOffset()).isEqualTo(4);
        assertThat(offsets().get(first()).lag()).contains(6L);
        Await.until(
                WorkQueue.SOON,
                () -> name + " to be listed",
                () -> Clients.get(admin.listGroups(ListGroupsOptions.forShareGroups())
                                .valid())
                        .contains(new GroupListing(
                                name, Optional.of(GroupType.SHARE), "share", Optional.of(GroupState.EMPTY))));
    }

    @Test
    void acceptedRecordsComeAgainAfterAReset() {
        queue.append(10);
        try (var consumer = queue.consumer(Map.of())) {
            assertThat(WorkQueue.next(consumer)).hasSize(10);
            consumer.commitSync();
        }
        assertThat(offsets().get(first()).lag()).contains(0L);

        Clients.get(startAt(8));

        assertThat(WorkQueue.next(queue.consumer(Map.of())))
                .extracting(ConsumerRecord::offset)
                .containsExactly(8L, 9L);
    }

    @Test
    void aGroupWithMembersIsLeftAlone() {
        members.awaitPartitions(3, "a", name);

        assertFails(startAt(0), Errors.NON_EMPTY_GROUP);
        assertFails(admin.deleteShareGroupOffsets(name, Set.of(name)).all(), Errors.NON_EMPTY_GROUP);
        assertFails(admin.deleteShareGroups(List.of(name)).all(), Errors.NON_EMPTY_GROUP);
    }

    @Test
    void unknownPartitionsFailAlone() {
        TopicPartition beyond = new TopicPartition(name, 3);
        TopicPartition ofNoTopic = new TopicPartition("no-topic", 0);

        var result = admin.alterShareGroupOffsets(name, Map.of(first(), 0L, beyond, 0L, ofNoTopic, 0L));

        assertFails(result.partitionResult(beyond), Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertFails(result.partitionResult(ofNoTopic), Errors.UNKNOWN_TOPIC_OR_PARTITION);
        assertThat(stored(first())).isNotNull();
        assertThat(stored(beyond)).isNull();
        assertThat(stored(ofNoTopic)).isNull();
    }

    @Test
    void anEmptyIdOrAnOddListOfPartitionsIsAnErrorOnlyInKafka() {
        Clients.get(startAt(0));

        assertThat(List.of(errorOfDescribing("", 0), errorOfDescribing(name), errorOfDescribing(name, -1)))
                .containsOnly(broker.target().kind() == TargetKind.OTTLA ? Errors.NONE : Errors.UNKNOWN_SERVER_ERROR);
    }

    private Errors errorOfDescribing(String groupId, Integer... partitions) {
        var topic = new DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestTopic()
                .setTopicName(name)
                .setPartitions(List.of(partitions));
        var group = new DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup()
                .setGroupId(groupId)
                .setTopics(List.of(topic));
        try (ShareConnection connection = new ShareConnection(broker.target())) {
            var response = (DescribeShareGroupOffsetsResponseData) connection
                    .ask(1, new DescribeShareGroupOffsetsRequestData().setGroups(List.of(group)))
                    .data();
            return Errors.forCode(response.groups().getFirst().errorCode());
        }
    }

    @Test
    void deletingOffsetsKeepsTheGroup() {
        Clients.get(startAt(0));

        Clients.get(admin.deleteShareGroupOffsets(name, Set.of(name)).all());

        assertThat(stored(first())).isNull();
        assertFails(admin.deleteShareGroupOffsets(name, Set.of(name)).all(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void deletingTheGroupDeletesItsOffsets() {
        Clients.get(startAt(0));

        Clients.get(admin.deleteShareGroups(List.of(name)).all());

        assertThat(stored(first())).isNull();
        assertFails(admin.describeShareGroups(List.of(name)).all(), Errors.GROUP_ID_NOT_FOUND);
        assertFails(admin.deleteShareGroupOffsets(name, Set.of(name)).all(), Errors.GROUP_ID_NOT_FOUND);
    }

    /** The offset that the share coordinator has, whether or not the group knows the partition; null for none. */
    private SharePartitionOffsetInfo stored(TopicPartition partition) {
        var named = new ListShareGroupOffsetsSpec().topicPartitions(List.of(partition));
        return Clients.get(admin.listShareGroupOffsets(Map.of(name, named)).partitionsToOffsetInfo(name))
                .get(partition);
    }
}
