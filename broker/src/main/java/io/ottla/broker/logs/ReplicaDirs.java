package io.ottla.broker.logs;

import io.ottla.broker.partition.ClusterView;
import io.ottla.broker.replica.ReplicaId;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Finds the replicas of this broker whose data folders must be reported to the controller. A replica whose log has
 * failed counts as being in the folder {@link DirectoryIds#LOST}, so that it cannot lead. Owned by the
 * {@link KeeperThread}.
 */
final class ReplicaDirs {
    private final LogDirs dirs;
    private final Set<ReplicaId> failed = new HashSet<>();

    ReplicaDirs(LogDirs dirs) {
        this.dirs = dirs;
    }

    /** Notes that a log has failed although its data folder works, and returns the report of that. */
    Assignment markFailed(Uuid topicId, int partition) {
        failed.add(new ReplicaId(topicId, partition));
        return new Assignment(DirectoryIds.LOST, topicId, partition);
    }

    /** Notes that a log is deleted. The replica may come back to this broker with a new log. */
    void deleted(Uuid topicId, int partition) {
        failed.remove(new ReplicaId(topicId, partition));
    }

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
    List<Assignment> misplaced(ClusterView view, Set<TopicPartition> deleting) {
        List<Assignment> found = new ArrayList<>();
        for (TopicImage topic : view.image().topics().all()) {
            for (int id : topic.partitions().keySet()) {
                if (!deleting.contains(new TopicPartition(topic.name(), id))) {
                    misplaced(view, topic, id).ifPresent(found::add);
                }
            }
        }
        return found;
    }

    /** Like {@link #misplaced(ClusterView, Set)}, for one partition of {@code topic}. */
    Optional<Assignment> misplaced(ClusterView view, TopicImage topic, int id) {
        PartitionRegistration partition = topic.partition(id);
        if (!view.hosts(partition)) {
            return Optional.empty();
        }
        Uuid recorded = partition.directoryOf(view.nodeId());
        return folderOf(topic, id)
                .filter(actual -> !actual.equals(recorded))
                .map(actual -> new Assignment(actual, topic.id(), id));
    }

    private Optional<Uuid> folderOf(TopicImage topic, int id) {
        return hasFailed(topic, id)
                ? Optional.of(DirectoryIds.LOST)
                : dirs.dirOf(new TopicPartition(topic.name(), id)).map(LogDir::id);
    }

    private boolean hasFailed(TopicImage topic, int id) {
        // The first test spares a start the hash code of a record, for which Java has to generate code.
        return !failed.isEmpty() && failed.contains(new ReplicaId(topic.id(), id));
    }

    /** The replicas in a data folder that has failed, except those of deleted topics and those that failed before. */
    List<Assignment> lost(ClusterView view, LogDir dir, List<TopicPartition> partitions) {
        List<Assignment> lost = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            TopicImage topic = view.image().topics().topic(partition.topic());
            if (topic != null && !hasFailed(topic, partition.partition())) {
                lost.add(new Assignment(dir.id(), topic.id(), partition.partition()));
            }
        }
        return lost;
    }
}
