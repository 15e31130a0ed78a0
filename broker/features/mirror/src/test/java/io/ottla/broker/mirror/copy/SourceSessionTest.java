package io.ottla.broker.mirror.copy;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.broker.api.MirroredTopic;
import io.ottla.broker.api.Records;
import io.ottla.storage.producer.AppendOrigin;
import io.ottla.wire.message.FetchRequest;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the order of partitions in a mirror's fetches. */
class SourceSessionTest {
    private final MirroredTopic topic = new MirroredTopic("delete");
    private final SourceSession session = new SourceSession();

    private List<Integer> askedPartitions() {
        var request = session.next(0, 1).request();
        return request.topics().getFirst().partitions().stream()
                .map(FetchRequest.FetchPartition::partition)
                .toList();
    }

    /** Without a session, an answer also names the partitions for whose records it had no room. */
    @Test
    void withoutASessionABusyPartitionStarvesNoOther() {
        List<Copy> copies = Stream.of(0, 1)
                .map(index -> topic.broker.partition(MirroredTopic.NAME, index))
                .map(partition ->
                        new Copy(partition, partition.settings().mirror().orElseThrow(), -1, 0))
                .toList();
        copies.forEach(session::begin);
        assertThat(askedPartitions()).containsExactly(0, 1);

        session.answered(0);
        topic.onShard((first, turn) ->
                first.log().stage(Records.builder(0, "a").build(), AppendOrigin.MIRROR, 0, turn.nowMs()));
        copies.forEach(session::include);

        assertThat(askedPartitions()).containsExactly(1, 0);
    }
}
