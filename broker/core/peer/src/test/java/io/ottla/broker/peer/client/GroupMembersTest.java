package io.ottla.broker.peer.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.message.StreamsGroupDescribeResponse;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests which partitions a member is said to have. */
class GroupMembersTest {
    @Test
    void aTaskHasAPartitionOfEachOfItsSources() {
        var joining = new StreamsGroupDescribeResponse.Subtopology()
                .subtopologyId("1")
                .sourceTopics(List.of("left"))
                .repartitionSourceTopics(List.of(new StreamsGroupDescribeResponse.TopicInfo().name("right")));
        var other = new StreamsGroupDescribeResponse.Subtopology()
                .subtopologyId("0")
                .sourceTopics(List.of("other"));
        var topology = new StreamsGroupDescribeResponse.Topology().subtopologies(List.of(other, joining));
        var task = new StreamsGroupDescribeResponse.TaskIds().subtopologyId("1").partitions(List.of(2));
        var assignment = new StreamsGroupDescribeResponse.Assignment().activeTasks(List.of(task));

        assertThat(GroupMembers.assigned(topology, assignment))
                .containsExactly(new TopicPartition("left", 2), new TopicPartition("right", 2));
    }
}
