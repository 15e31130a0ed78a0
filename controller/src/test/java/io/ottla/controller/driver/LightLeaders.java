package io.ottla.controller.driver;

import io.ottla.controller.decide.partition.AlterPartition;
import io.ottla.controller.image.AbsentLog;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.LeaderRecoveryState;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Makes the proposals of all leaders of a {@link WideCluster}, each leader's in one request. */
final class LightLeaders {
    private final WideCluster cluster;

    LightLeaders(WideCluster cluster) {
        this.cluster = cluster;
    }

    /** Writes a note about each replica whose broker is away, and removes the other notes. */
    void updateNotes() throws IOException {
        propose(false);
    }

    /** Brings the active replicas in sync. A leader sends a replica new records only when its note is gone. */
    void catchUp() throws IOException {
        updateNotes();
        propose(true);
    }

    private void propose(boolean haveCaughtUp) throws IOException {
        ClusterImage image = cluster.image();
        Map<Integer, List<AlterPartition.Proposal>> byLeader = new TreeMap<>();
        for (TopicImage topic : image.topics().all()) {
            topic.partitions().forEach((id, partition) -> {
                ReplicaList active = partition.replicas().filter(image.nodes()::isActive);
                ReplicaList isr = haveCaughtUp ? partition.isr().union(active) : partition.isr();
                List<AbsentLog> notes = partition.replicas().toList().stream()
                        .filter(replica -> !active.contains(replica))
                        .map(replica -> new AbsentLog(replica, 0, 0))
                        .toList();
                if (partition.hasLeader() && !(isr.equals(partition.isr()) && notes.equals(partition.absentLogs()))) {
                    byLeader.computeIfAbsent(partition.leader(), any -> new ArrayList<>())
                            .add(proposal(topic, id, isr, notes));
                }
            });
        }
        cluster.call(byLeader.entrySet().stream()
                .map(entry -> new AlterPartition(
                        entry.getKey(), image.nodes().broker(entry.getKey()).epoch(), entry.getValue()))
                .toList());
    }

    private static AlterPartition.Proposal proposal(TopicImage topic, int id, ReplicaList isr, List<AbsentLog> notes) {
        PartitionRegistration partition = topic.partition(id);
        return new AlterPartition.Proposal(
                topic.id(),
                id,
                partition.leaderEpoch(),
                partition.partitionEpoch(),
                isr.toList().stream()
                        .map(replica -> new AlterPartition.Member(replica, AlterPartition.Member.ANY_EPOCH))
                        .toList(),
                LeaderRecoveryState.RECOVERED,
                notes);
    }
}
