package io.ottla.compat.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.compat.process.TargetKind;
import java.util.Collections;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData.DescribeShareGroupOffsetsRequestGroup;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A small request cannot multiply the offsets of a group until they fill the heap. */
@Tag("long")
class RepeatedGroupTest {
    @Test
    void allOffsetsOfAGroupAreDescribedOnce() {
        try (QueueBroker broker = QueueBroker.start(TargetKind.OTTLA);
                WorkQueue queue = new WorkQueue(broker);
                ShareConnection connection = new ShareConnection(broker.target())) {
            queue.worker();
            var all = new DescribeShareGroupOffsetsRequestGroup()
                    .setGroupId(queue.name)
                    .setTopics(null);
            var request = new DescribeShareGroupOffsetsRequestData().setGroups(Collections.nCopies(3, all));

            var answer = (DescribeShareGroupOffsetsResponseData)
                    connection.ask(1, request).data();

            assertThat(answer.groups())
                    .singleElement()
                    .satisfies(group -> assertThat(group.topics()).hasSize(1));
        }
    }
}
