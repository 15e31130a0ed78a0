package io.ottla.bench.history;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;

/** Each partition of a topic with one replica moves to the next node, without a throttle. */
public final class Move implements Chore {
    private final ThreeNodes nodes;
    private final OldTopic topic;
    private final long bytes;
    private final int earlierMoves;

    public Move(ThreeNodes nodes, OldTopic topic, int earlierMoves) throws IOException, InterruptedException {
        this.nodes = nodes;
        this.topic = topic;
        this.earlierMoves = earlierMoves;
        bytes = topic.bytesOn(partition -> OldTopic.nodeOf(partition, earlierMoves));
        topic.evict();
    }

    @Override
    public long coldBytes() {
        return bytes;
    }

    @Override
    public Duration run() throws IOException, InterruptedException {
        var places = topic.partitions().stream()
                .collect(Collectors.toMap(
                        partition -> partition,
                        partition -> Optional.of(new NewPartitionReassignment(List.of(targetOf(partition))))));
        ThreeNodes.answer(
                "the move", nodes.admin().alterPartitionReassignments(places).all());
        Duration time = nodes.await(
                "the move",
                () -> topic.folderCount() == places.size()
                        && nodes.admin()
                                .listPartitionReassignments()
                                .reassignments()
                                .get()
                                .isEmpty());
        topic.checkWhole(topic.bytesOn(this::targetOf), bytes);
        return time;
    }

    private int targetOf(TopicPartition partition) {
        return OldTopic.nodeOf(partition, earlierMoves + 1);
    }
}
