package io.ottla.controller.image;

import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import io.ottla.wire.record.metadata.PartitionRecord;
import java.util.Collections;
import java.util.List;

/**
 * A partition's state in the metadata. Immutable.
 *
 * @param replicas the brokers that hold the partition, the preferred leader first
 * @param directories the data folder of each replica, or one of {@link DirectoryIds}
 * @param isr the in-sync replicas
 * @param removingReplicas the replicas that a reassignment removes
 * @param addingReplicas the replicas that a reassignment adds
 * @param elr the eligible leader replicas: not in sync, but known to have all committed records (KIP-966)
 * @param lastKnownElr the last leader, while the partition has no leader. Where logs cannot be compared, other
 *     replicas take the place of a last leader that has lost its log
 * @param leader the leader's broker id, or {@link #NO_LEADER}
 * @param leaderEpoch rises by one with every change of the leader
 * @param partitionEpoch rises by one with every change of the partition
 * @param absentLogs the notes about replicas that are away or stalled
 * @param handOver the request to the leader in this partition epoch
 */
public record PartitionRegistration(
        ReplicaList replicas,
        List<Uuid> directories,
        ReplicaList isr,
        ReplicaList removingReplicas,
        ReplicaList addingReplicas,
        ReplicaList elr,
        ReplicaList lastKnownElr,
        int leader,
        LeaderRecoveryState leaderRecoveryState,
        int leaderEpoch,
        int partitionEpoch,
        List<AbsentLog> absentLogs,
        HandOver handOver) {

    public static final int NO_LEADER = -1;
    /** In a change record: the leader and the leader epoch stay the same. */
    public static final int NO_LEADER_CHANGE = -2;

    public PartitionRegistration {
        if (directories.size() != replicas.size()) {
            throw new InvalidRecordException(
                    directories.size() + " directories for " + replicas.size() + " replicas of a partition");
        }
        directories = List.copyOf(directories);
        absentLogs = outOfSync(absentLogs, replicas, isr);
        isr = isr.equals(replicas) ? replicas : isr;
    }

    /** Creates a new partition. The first in-sync replica leads it. */
    public static PartitionRegistration created(ReplicaList replicas, List<Uuid> directories, ReplicaList isr) {
        return new PartitionRegistration(
                replicas,
                directories,
                isr,
                ReplicaList.EMPTY,
                ReplicaList.EMPTY,
                ReplicaList.EMPTY,
                ReplicaList.EMPTY,
                isr.get(0),
                LeaderRecoveryState.RECOVERED,
                0,
                0,
                List.of(),
                HandOver.NONE);
    }

    static PartitionRegistration of(PartitionRecord record) {
        ReplicaList replicas = ReplicaList.from(record.replicas());
        return new PartitionRegistration(
                replicas,
                directoriesOrMigrating(record.directories(), replicas.size()),
                ReplicaList.from(record.isr()),
                ReplicaList.from(record.removingReplicas()),
                ReplicaList.from(record.addingReplicas()),
                orElse(record.eligibleLeaderReplicas(), ReplicaList.EMPTY),
                orElse(record.lastKnownElr(), ReplicaList.EMPTY),
                record.leader(),
                LeaderRecoveryState.of(record.leaderRecoveryState()),
                record.leaderEpoch(),
                record.partitionEpoch(),
                AbsentLog.in(record.unknownTaggedFields(), List.of()),
                HandOver.in(record.unknownTaggedFields()));
    }

    /**
     * Saves memory by sharing equal lists of replicas with {@code other}, which may be null. On a small cluster, most
     * partitions of a topic have the same replicas.
     */
    PartitionRegistration sharingWith(PartitionRegistration other) {
        if (other == null || !replicas.equals(other.replicas) || !directories.equals(other.directories)) {
            return this;
        }
        return new PartitionRegistration(
                other.replicas,
                other.directories,
                isr,
                removingReplicas,
                addingReplicas,
                elr,
                lastKnownElr,
                leader,
                leaderRecoveryState,
                leaderEpoch,
                partitionEpoch,
                absentLogs,
                handOver);
    }

    /** A copy with the change applied. */
    public PartitionRegistration merge(PartitionChangeRecord change) {
        ReplicaList newReplicas = orElse(change.replicas(), replicas);
        List<Uuid> newDirectories = change.directories() == null ? directories : change.directories();
        boolean leaderChanges = change.leader() != NO_LEADER_CHANGE;
        return new PartitionRegistration(
                newReplicas,
                directoriesOrMigrating(newDirectories, newReplicas.size()),
                orElse(change.isr(), isr),
                orElse(change.removingReplicas(), removingReplicas),
                orElse(change.addingReplicas(), addingReplicas),
                orElse(change.eligibleLeaderReplicas(), elr),
                orElse(change.lastKnownElr(), lastKnownElr),
                leaderChanges ? change.leader() : leader,
                change.leaderRecoveryState() == LeaderRecoveryState.NO_CHANGE
                        ? leaderRecoveryState
                        : LeaderRecoveryState.of(change.leaderRecoveryState()),
                leaderChanges ? leaderEpoch + 1 : leaderEpoch,
                partitionEpoch + 1,
                AbsentLog.in(change.unknownTaggedFields(), absentLogs),
                HandOver.in(change.unknownTaggedFields()));
    }

    /** A note ends when its replica is in sync or removed, even by a controller that knows no notes. */
    private static List<AbsentLog> outOfSync(List<AbsentLog> notes, ReplicaList replicas, ReplicaList isr) {
        return notes.isEmpty()
                ? List.of()
                : notes.stream()
                        .filter(note -> replicas.contains(note.replica()) && !isr.contains(note.replica()))
                        .toList();
    }

    /** Converts this partition to a record in the format of {@code version}. */
    public PartitionRecord toRecord(Uuid topicId, int partitionId, MetadataVersion version) {
        PartitionRecord record = new PartitionRecord()
                .partitionId(partitionId)
                .topicId(topicId)
                .replicas(replicas.toList())
                .isr(isr.toList())
                .removingReplicas(removingReplicas.toList())
                .addingReplicas(addingReplicas.toList())
                .leader(leader)
                .leaderRecoveryState(leaderRecoveryState.code())
                .leaderEpoch(leaderEpoch)
                .partitionEpoch(partitionEpoch)
                .unknownTaggedFields(handOver.addTo(AbsentLog.fieldsOf(absentLogs, List.of())));
        if (version.hasDirectoryAssignment()) {
            record.directories(directories);
        }
        if (version.hasEligibleLeaderReplicas()) {
            record.eligibleLeaderReplicas(elr.isEmpty() ? null : elr.toList());
            record.lastKnownElr(lastKnownElr.isEmpty() ? null : lastKnownElr.toList());
        }
        return record;
    }

    public boolean hasLeader() {
        return leader != NO_LEADER;
    }

    /** True while an election waits for the leader to pause its appends. */
    public boolean isHandingOver() {
        return handOver != HandOver.NONE;
    }

    /** Tells if the first replica leads the partition. */
    public boolean isLedByPreferred() {
        return replicas.indexOf(leader) == 0;
    }

    /** Tells if a reassignment is in progress. */
    public boolean isReassigning() {
        return !removingReplicas.isEmpty() || !addingReplicas.isEmpty();
    }

    /**
     * Tells if a reassignment waits for {@code replica} alone. The replica has then hardly been in sync, or the
     * reassignment would have ended. One of several targets may have all records, and so may the target of a
     * reassignment that lowers the number of replicas.
     */
    public boolean isOnlyTarget(int replica) {
        return addingReplicas.size() == 1 && addingReplicas.contains(replica) && removingReplicas.size() <= 1;
    }

    /** The data folder of {@code replica}, which must be one of the replicas. */
    public Uuid directoryOf(int replica) {
        int index = replicas.indexOf(replica);
        if (index < 0) {
            throw new IllegalArgumentException("broker " + replica + " is not among the replicas " + replicas);
        }
        return directories.get(index);
    }

    private static ReplicaList orElse(List<Integer> changed, ReplicaList unchanged) {
        return changed == null ? unchanged : ReplicaList.from(changed);
    }

    /**
     * Returns {@code directories}, or {@link DirectoryIds#MIGRATING} for each replica if no folder is known. Records of
     * old versions name no folders.
     */
    private static List<Uuid> directoriesOrMigrating(List<Uuid> directories, int replicas) {
        for (Uuid directory : directories) {
            if (!directory.equals(DirectoryIds.MIGRATING)) {
                return directories;
            }
        }
        return Collections.nCopies(replicas, DirectoryIds.MIGRATING);
    }
}
