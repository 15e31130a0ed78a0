package io.ottla.broker.logs;

import io.ottla.broker.partition.ClusterView;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the replicas of this broker whose data folders must be reported to the controller. */
final class ReplicaDirs {
    private ReplicaDirs() {}

    /**
     * Finds the replicas for which the cluster's metadata names a wrong folder, for example after a disk was replaced.
     * Such a replica cannot become leader until the controller knows the right folder.
     *
     * <p>Also finds the replicas for which the metadata names no folder. Such a replica could lead while its folder is
     * offline. After the loss of the folder, its new, empty log could lead, and other replicas would delete their
     * records.
     *
     * @param deleting partitions whose logs are being deleted. New partitions may have the same names
     */
    static List<Assignment> misplaced(ClusterView view, LogDirs dirs, Set<TopicPartition> deleting) {
        List<Assignment> found = new ArrayList<>();
        for (TopicImage topic : view.image().topics().all()) {
            for (int id : topic.partitions().keySet()) {
                if (!deleting.contains(new TopicPartition(topic.name(), id))) {
                    misplaced(view, dirs, topic, id).ifPresent(found::add);
                }
            }
        }
        return found;
    }

    /** Like {@link #misplaced(ClusterView, LogDirs, Set)}, for one partition of {@code topic}. */
    static Optional<Assignment> misplaced(ClusterView view, LogDirs dirs, TopicImage topic, int id) {
        PartitionRegistration partition = topic.partition(id);
        if (!view.hosts(partition)) {
            return Optional.empty();
        }
        Uuid recorded = partition.directoryOf(view.nodeId());
        return dirs.dirOf(new TopicPartition(topic.name(), id))
                .map(LogDir::id)
                .filter(actual -> !actual.equals(recorded))
                .map(actual -> new Assignment(actual, topic.id(), id));
    }

    /** The replicas in a data folder that has failed, except those of deleted topics. */
    static List<Assignment> lost(ClusterView view, LogDir dir, List<TopicPartition> partitions) {
        List<Assignment> lost = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            TopicImage topic = view.image().topics().topic(partition.topic());
            if (topic != null) {
                lost.add(new Assignment(dir.id(), topic.id(), partition.partition()));
            }
        }
        return lost;
    }
}
