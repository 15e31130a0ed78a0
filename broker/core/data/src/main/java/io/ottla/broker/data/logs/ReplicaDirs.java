package io.ottla.broker.data.logs;

import io.ottla.broker.data.partition.ClusterView;
import io.ottla.broker.data.replica.ReplicaId;
import io.ottla.controller.decide.partition.AssignReplicasToDirs.Assignment;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.storage.TopicPartition;
import io.ottla.storage.dirs.LogDir;
import io.ottla.storage.dirs.LogDirs;
import io.ottla.storage.disk.ShortageException;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the replicas of this broker whose data folders must be reported to the controller. A replica whose log has
 * failed, or that has stepped aside, counts as being in the folder {@link DirectoryIds#LOST}, so that it cannot lead.
 * Owned by the {@link KeeperThread}.
 */
final class ReplicaDirs {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaDirs.class);

    private final LogDirs dirs;
    /** The ids of the data folders at the start, including those that have failed since. */
    private final Set<Uuid> own = new HashSet<>();

    private final Set<ReplicaId> failed = new HashSet<>();

    /** The replicas that step aside, each with its report. That has conditions until the controller has agreed. */
    private final Map<ReplicaId, Assignment> aside = new HashMap<>();

    /** The replicas that have stepped aside since the start, also if they are back. */
    private final Set<ReplicaId> everAside = new HashSet<>();

    /** The replicas whose logs wait for room to be created. */
    private final Set<ReplicaId> uncreated = new HashSet<>();

    /** The replicas that are not reported yet, since a shortage has kept their folders from being read. */
    private final Set<ReplicaId> unread = new LinkedHashSet<>();

    ReplicaDirs(LogDirs dirs) {
        this.dirs = dirs;
        for (LogDir dir : dirs.online()) {
            own.add(dir.id());
        }
    }

    /** Notes that a log has failed although its data folder works, and returns the report of that. */
    Assignment markFailed(Uuid topicId, int partition) {
        failed.add(new ReplicaId(topicId, partition));
        return new Assignment(DirectoryIds.LOST, topicId, partition);
    }

    static Assignment inLost(ReplicaId replica, int partitionEpoch, ReplicaList successors) {
        return new Assignment(DirectoryIds.LOST, replica.topicId(), replica.partition(), partitionEpoch, successors);
    }

    private static Assignment inLost(ReplicaId replica) {
        return inLost(replica, Assignment.ANY_EPOCH, ReplicaList.EMPTY);
    }

    List<Assignment> stepAside(Assignment report) {
        ReplicaId replica = new ReplicaId(report.topicId(), report.partitionId());
        everAside.add(replica);
        return report.equals(aside.put(replica, report)) ? List.of() : List.of(report);
    }

    List<Assignment> comeBack(ReplicaId replica, TopicPartition name) {
        aside.remove(replica);
        return dirs.dirOf(name).filter(dir -> !failed.contains(replica)).stream()
                .map(dir -> new Assignment(dir.id(), replica.topicId(), replica.partition()))
                .toList();
    }

    /**
     * Lets a replica without room for its new log step aside, if the partition takes writes without it. A follower
     * waits for its second attempt, so that the replicas do not all leave at once.
     */
    List<Assignment> notCreated(ClusterView view, ReplicaId replica) {
        boolean isRepeated = !uncreated.add(replica);
        PartitionRegistration partition = view.image().topics().partition(replica.topicId(), replica.partition());
        if (!view.hosts(partition) || !(isRepeated || partition.leader() == view.nodeId())) {
            return List.of();
        }
        int minInSync =
                view.settingsOf(view.nameOf(replica.topicId()), partition).minInSyncReplicas();
        return partition.isr().without(view.nodeId()).size() >= minInSync ? stepAside(inLost(replica)) : List.of();
    }

    void created(ReplicaId replica) {
        if (!uncreated.isEmpty() && uncreated.remove(replica)) {
            aside.remove(replica);
        }
    }

    /** True if the replica has stepped aside since the start. A delayed copy of an old report may undo a newer one. */
    boolean wasAside(Uuid topicId, int partition) {
        return has(everAside, topicId, partition);
    }

    /** Notes that a log is deleted. The replica may come back to this broker with a new log. */
    void deleted(Uuid topicId, int partition) {
        ReplicaId replica = new ReplicaId(topicId, partition);
        List.of(failed, aside.keySet(), everAside, uncreated).forEach(replicas -> replicas.remove(replica));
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
        for (ClusterView.Hosted each : view.hosted()) {
            if (!deleting.contains(each.name())) {
                found.addAll(misplaced(view, each.topic(), each.id()));
            }
        }
        // A request holds one report for each replica. In this order, few requests are needed.
        found.sort(Comparator.comparing(report -> own.contains(report.directory())));
        return found;
    }

    /** Like {@link #misplaced(ClusterView, Set)}, for one partition of {@code topic}. */
    List<Assignment> misplaced(ClusterView view, TopicImage topic, int id) {
        PartitionRegistration partition = topic.partition(id);
        if (!view.hosts(partition)) {
            return List.of();
        }
        Uuid recorded = partition.directoryOf(view.nodeId());
        boolean isRecordedAsLost = recorded.equals(DirectoryIds.LOST);
        if (belongsInLost(topic, id)) {
            return keepInLost(new ReplicaId(topic.id(), id), isRecordedAsLost);
        }
        TopicPartition name = new TopicPartition(topic.name(), id);
        Optional<LogDir> dir = dirs.dirOf(name);
        if (dir.isEmpty() || dir.get().id().equals(recorded)) {
            return List.of();
        }
        Assignment actual = new Assignment(dir.get().id(), topic.id(), id);
        boolean wasOffline =
                isRecordedAsLost || (isFormer(recorded) && partition.replicas().size() > 1);
        return wasOffline && !wasAside(topic.id(), id)
                ? tellIfBlank(actual, isRecordedAsLost, dir.get(), name)
                : List.of(actual);
    }

    /**
     * True if the metadata has this broker's replica in {@code LOST} or a former folder, and the partition has other
     * replicas. The only target of a reassignment is left out, since it may be empty.
     */
    boolean isLostReplica(ClusterView view, TopicPartition name) {
        TopicImage topic = view.image().topics().topic(name.topic());
        PartitionRegistration partition = topic == null ? null : topic.partition(name.partition());
        if (!view.hosts(partition)) {
            return false;
        }
        ReplicaList others = partition.replicas().filter(id -> id != view.nodeId() && !partition.isOnlyTarget(id));
        Uuid recorded = partition.directoryOf(view.nodeId());
        return !others.isEmpty() && (recorded.equals(DirectoryIds.LOST) || isFormer(recorded));
    }

    private List<Assignment> keepInLost(ReplicaId replica, boolean isRecordedAsLost) {
        if (isRecordedAsLost) {
            aside.replace(replica, inLost(replica));
            return List.of();
        }
        return List.of(failed.contains(replica) ? inLost(replica) : aside.get(replica));
    }

    private boolean isFormer(Uuid directory) {
        return !DirectoryIds.isReserved(directory) && !own.contains(directory);
    }

    /**
     * The reports for a replica that was offline. An empty log must not lead, because the other replicas would delete
     * their records. Logs are not compared while a replica or the controller runs Kafka or an older Ottla. The request
     * has no field for this, so Ottla's controller then goes by the folder that the replica leaves.
     *
     * <ul>
     *   <li>{@code LOST} means a repaired log. A log that an operator has moved out of a former data folder is first
     *       reported there.
     *   <li>A folder that does not exist means a new log on a replaced disk. An empty log in place of a failed one is
     *       first reported in such a folder.
     * </ul>
     */
    private List<Assignment> tellIfBlank(Assignment actual, boolean isRecordedAsLost, LogDir dir, TopicPartition name) {
        try {
            boolean isBlank = dir.hasBlankLog(name);
            if (isBlank && isRecordedAsLost) {
                return byWayOf(dirs.newId(), actual);
            }
            if (!isBlank && !isRecordedAsLost) {
                return byWayOf(DirectoryIds.LOST, actual);
            }
            return List.of(actual);
        } catch (ShortageException passing) {
            unread.add(new ReplicaId(actual.topicId(), actual.partitionId()));
            return List.of();
        } catch (IOException unreadable) {
            LOG.error("Could not read the directory of {} in {}, so the replica stays offline", name, dir, unreadable);
            return List.of();
        }
    }

    /** Returns and forgets the replicas whose reports have to be tried again. */
    List<ReplicaId> takeUnread() {
        List<ReplicaId> taken = List.copyOf(unread);
        unread.clear();
        return taken;
    }

    private static List<Assignment> byWayOf(Uuid directory, Assignment actual) {
        return List.of(new Assignment(directory, actual.topicId(), actual.partitionId()), actual);
    }

    private boolean belongsInLost(TopicImage topic, int id) {
        return has(failed, topic.id(), id) || has(aside.keySet(), topic.id(), id);
    }

    private static boolean has(Set<ReplicaId> replicas, Uuid topicId, int partition) {
        // The first test spares a start the hash code of a record, for which Java has to generate code.
        return !replicas.isEmpty() && replicas.contains(new ReplicaId(topicId, partition));
    }

    /** The replicas in a data folder that has failed, except those of deleted topics and those in {@code LOST}. */
    List<Assignment> lost(ClusterView view, LogDir dir, List<TopicPartition> partitions) {
        List<Assignment> lost = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            TopicImage topic = view.image().topics().topic(partition.topic());
            if (topic != null && !belongsInLost(topic, partition.partition())) {
                lost.add(new Assignment(dir.id(), topic.id(), partition.partition()));
            }
        }
        return lost;
    }
}
