package io.ottla.bench.aged;

import io.ottla.compat.accidents.Patience;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ElectionNotNeededException;

/** Chooses the leaders of partitions that have a replica on each of the nodes 1, 2 and 3. */
public record Leaders(Admin admin, Patience patience) {
    /** Gives each node a third of the partitions. Each further {@code turn} gives each partition the next node. */
    public void spread(List<TopicPartition> partitions, int turn) throws InterruptedException {
        elect(partitions, partition -> (partition.partition() + turn) % 3 + 1);
    }

    public void elect(List<TopicPartition> partitions, ToIntFunction<TopicPartition> leaders)
            throws InterruptedException {
        Map<TopicPartition, Optional<NewPartitionReassignment>> orders = new HashMap<>();
        for (TopicPartition partition : partitions) {
            int leader = leaders.applyAsInt(partition);
            orders.put(
                    partition,
                    Optional.of(new NewPartitionReassignment(List.of(leader, leader % 3 + 1, (leader + 1) % 3 + 1))));
        }
        patience.await("an election", () -> {
            admin.alterPartitionReassignments(orders).all().get();
            return admin.electLeaders(ElectionType.PREFERRED, orders.keySet()).partitions().get().values().stream()
                    .flatMap(Optional::stream)
                    .allMatch(ElectionNotNeededException.class::isInstance);
        });
    }
}
