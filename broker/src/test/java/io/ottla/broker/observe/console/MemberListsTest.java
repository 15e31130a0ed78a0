package io.ottla.broker.observe.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.StreamsGroupDescribeResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which partitions are shown for a member. */
class MemberListsTest {
    @Test
    void hiddenUnknownAndRepeatedPartitionsAreLeftOut() {
        var only = new Snapshot.Partition(0, 1, List.of(1), List.of(1), List.of(), 0, 0, 0);
        var lists = new MemberLists(null, Map.of("t", new Snapshot.Topic("t", Uuid.ZERO, false, List.of(only))));
        var real = new TopicPartition("t", 0);
        var assigned = List.of(
                real, real, new TopicPartition("t", 1), new TopicPartition("t", -1), new TopicPartition("secret", 0));

        assertThat(lists.member("m", "c", "/h", assigned).partitions()).containsExactly(real);
    }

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

        assertThat(MemberLists.assigned(topology, assignment))
                .containsExactly(new TopicPartition("left", 2), new TopicPartition("right", 2));
    }
}
