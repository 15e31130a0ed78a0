package io.ottla.bench.soak.load;

import io.ottla.bench.soak.cluster.Cluster;
import io.ottla.bench.soak.history.Event.Remark;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.common.TopicPartition;

/** Takes a replica from a partition, and has it copied anew. With three nodes, that is the only move of records. */
final class Mover implements Workload {
    private static final List<String> INTERNAL =
            List.of("__consumer_offsets", "__transaction_state", "__share_group_state");

    private final Stage stage;
    private final LongAdder moves;

    Mover(Stage stage) {
        this.stage = stage;
        moves = stage.counter("moves of replicas");
    }

    @Override
    public void live(Life life) throws InterruptedException {
        List<TopicPartition> logs = Stream.concat(
                        stage.lastingTopics().stream().flatMap(topic -> topic.partitions().stream()),
                        INTERNAL.stream().map(name -> new TopicPartition(name, 0)))
                .toList();
        while (life.goesOnAfter(4_000)) {
            TopicPartition log = life.pick(logs);
            List<Integer> replicas = new ArrayList<>(Cluster.IDS);
            stage.moves().acquire();
            // After a failure, the permit stays taken: the partition may lack a replica, and no disk may be destroyed.
            Collections.shuffle(replicas, life.random());
            move(log, replicas.subList(0, 2));
            Collections.shuffle(replicas, life.random());
            move(log, replicas);
            stage.moves().release();
            moves.increment();
            life.progressed();
        }
    }

    private void move(TopicPartition log, List<Integer> replicas) {
        Admin admin = stage.admin();
        stage.note(new Remark("moving " + log + " to " + replicas));
        stage.insist("the move of " + log + " to begin", () -> {
            admin.alterPartitionReassignments(Map.of(log, Optional.of(new NewPartitionReassignment(replicas))))
                    .all()
                    .get();
            return true;
        });
        stage.insist(
                "the move of " + log + " to end",
                () -> admin.listPartitionReassignments(Set.of(log))
                        .reassignments()
                        .get()
                        .isEmpty());
    }
}
