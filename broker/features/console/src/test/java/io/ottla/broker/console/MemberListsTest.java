package io.ottla.broker.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.peer.client.GroupMembers;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which partitions are shown for a member. */
class MemberListsTest {
    @Test
    void hiddenUnknownAndRepeatedPartitionsAreLeftOut() {
        var only = new Snapshot.Partition(0, 1, List.of(1), List.of(1), 0, 0, 0);
        var topics = Map.of("t", new Snapshot.Topic("t", Uuid.ZERO, false, List.of(only)));
        var real = new TopicPartition("t", 0);
        var assigned = List.of(
                real, real, new TopicPartition("t", 1), new TopicPartition("t", -1), new TopicPartition("secret", 0));

        assertThat(GroupCensus.visible(new GroupMembers.Member("m", "c", "/h", assigned), topics)
                        .partitions())
                .containsExactly(real);
    }
}
