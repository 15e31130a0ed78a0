package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.compat.clients.Clients;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Tests that an id names either a share group or a group of another type. */
class OtherGroupTypesTest extends OnShareGroup {
    private KafkaFuture<Void> commit() {
        TopicPartition first = new TopicPartition(name, 0);
        queue.append(1);
        return admin.alterConsumerGroupOffsets(name, Map.of(first, new OffsetAndMetadata(1)))
                .partitionResult(first);
    }

    @Test
    void evenAnEmptyShareGroupRefusesOtherMembers() {
        members.join("a", name);
        members.heartbeat("a", -1);
        var classic = new JoinGroupRequestData()
                .setGroupId(name)
                .setProtocolType("consumer")
                .setSessionTimeoutMs(30_000);
        classic.protocols().add(new JoinGroupRequestData.JoinGroupRequestProtocol().setName("range"));
        var consumer = new ConsumerGroupHeartbeatRequestData()
                .setGroupId(name)
                .setMemberId("b")
                .setRebalanceTimeoutMs(30_000)
                .setSubscribedTopicNames(List.of(name))
                .setTopicPartitions(List.of());

        try (ShareConnection connection = new ShareConnection(broker.target())) {
            assertThat(connection.ask(5, classic).errorCounts()).containsOnlyKeys(Errors.INCONSISTENT_GROUP_PROTOCOL);
            assertThat(connection.ask(1, consumer).errorCounts()).containsOnlyKeys(Errors.GROUP_ID_NOT_FOUND);
            assertThat(connection
                            .ask(3, new HeartbeatRequestData().setGroupId(name).setMemberId("a"))
                            .errorCounts())
                    .containsOnlyKeys(Errors.UNKNOWN_MEMBER_ID);
        }
    }

    @Test
    void aShareGroupHasNoCommittedOffsets() {
        members.join("a", name);

        assertFails(commit(), Errors.GROUP_ID_NOT_FOUND);
        assertFails(
                admin.deleteConsumerGroupOffsets(name, Set.of(new TopicPartition(name, 0)))
                        .all(),
                Errors.GROUP_ID_NOT_FOUND);
        assertThat(Clients.get(admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata()))
                .isEmpty();
        assertThatThrownBy(() ->
                        Clients.get(admin.describeConsumerGroups(List.of(name)).all()))
                .hasMessage("Group " + name + " is not a consumer group.");
    }

    @Test
    void anIdWithCommittedOffsetsCannotNameAShareGroup() {
        Clients.get(commit());

        assertThat(members.errorOf("a", 0, name)).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        assertFails(
                admin.alterShareGroupOffsets(name, Map.of(new TopicPartition(name, 0), 0L))
                        .all(),
                Errors.GROUP_ID_NOT_FOUND);
        assertThatThrownBy(this::describe).hasMessage("Group " + name + " is not a share group.");
    }
}
