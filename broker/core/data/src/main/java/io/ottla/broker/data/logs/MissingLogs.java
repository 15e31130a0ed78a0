package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.wire.io.Uuid;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the partitions that had a log on this broker before its last stop, and have none at the start. They get new,
 * empty logs, as in Kafka. The old records may still be in a data folder that {@code log.dirs} no longer names, and the
 * warning says how to get them back. Partitions that were assigned to this broker while it was down never had a log
 * here, and do not count.
 */
final class MissingLogs {
    private static final Logger LOG = LoggerFactory.getLogger(MissingLogs.class);

    private MissingLogs() {}

    /**
     * Call this after the search for existing logs, and before new logs are created.
     *
     * @param beforeStop the topics that the broker knew when it last stopped
     */
    static SortedSet<TopicPartition> find(LogDirs dirs, ClusterView view, TopicsImage beforeStop) {
        SortedSet<TopicPartition> missing = new TreeSet<>();
        for (TopicImage topic : view.image().topics().all()) {
            if (!view.canServe(view.settingsOf(topic.name()))) {
                continue;
            }
            topic.partitions().forEach((id, partition) -> {
                TopicPartition name = new TopicPartition(topic.name(), id);
                if (view.hosts(partition)
                        && dirs.dirOf(name).isEmpty()
                        && (view.hosts(beforeStop.partition(topic.id(), id))
                                || isInFormerFolder(partition, view, dirs)
                                || isForgotten(partition, beforeStop))) {
                    missing.add(name);
                }
            });
        }
        return missing;
    }

    /** True if the cluster's metadata has the replica in a data folder that is replaced, removed or offline. */
    private static boolean isInFormerFolder(PartitionRegistration partition, ClusterView view, LogDirs dirs) {
        Uuid recorded = partition.directoryOf(view.nodeId());
        return !DirectoryIds.isReserved(recorded)
                && dirs.online().stream().noneMatch(dir -> dir.id().equals(recorded));
    }

    /**
     * True if this broker has lost its copy of the metadata, and must have had the log: only a running broker gets a
     * partition's sole replica. Below {@code metadata.version} 3.7, which names no folders, this is the only evidence.
     */
    private static boolean isForgotten(PartitionRegistration partition, TopicsImage beforeStop) {
        return beforeStop.all().isEmpty() && partition.replicas().size() == 1;
    }

    /** Warns of the missing logs, and names each partition whose records no other broker has. */
    static void warn(SortedSet<TopicPartition> missing, ClusterView view) {
        if (missing.isEmpty()) {
            return;
        }
        String gone = missing.stream()
                .filter(name -> !hasOtherReplica(name, view))
                .map(TopicPartition::toString)
                .collect(Collectors.joining(", "));
        String outcome = gone.isEmpty()
                ? "The broker copies their records from the other replicas"
                : "These have no other replica, so their records are gone: " + gone
                        + ". If you still have the former log directory, stop the broker, give the new directories of"
                        + " its partitions to 'ottla repair set-aside', and mount it or add it to log.dirs again";
        if (missing.stream().anyMatch(name -> view.settingsOf(name.topic()).isTiered())) {
            outcome += ". Tiered topics keep the records that were uploaded";
        }
        LOG.warn("Found no log for {} partitions, such as {}. {}", missing.size(), missing.getFirst(), outcome);
    }

    /** A replica that a reassignment is adding counts only when it is in sync. Before, it may be empty. */
    private static boolean hasOtherReplica(TopicPartition name, ClusterView view) {
        PartitionRegistration partition = view.image().topics().partition(name.topic(), name.partition());
        ReplicaList others = partition.replicas().without(view.nodeId());
        return !others.filter(id -> !partition.addingReplicas().contains(id)
                        || partition.isr().contains(id))
                .isEmpty();
    }
}
