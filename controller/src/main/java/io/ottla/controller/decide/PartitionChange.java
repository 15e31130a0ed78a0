package io.ottla.controller.decide;

import io.ottla.controller.decide.election.Elected;
import io.ottla.controller.decide.election.LeaderChoice;
import io.ottla.controller.image.AbsentLog;
import io.ottla.controller.image.LeaderRecoveryState;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.storage.Invariant;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Computes a partition's new leader and eligible leader replicas (ELR, KIP-966) from its replicas and in-sync replicas
 * (ISR). Immutable. An instance serves one change. The rules:
 *
 * <ol>
 *   <li>A reassignment ends when enough of its replicas are in the ISR ({@link Reassignment#isrWhenFinished}),
 *       unless a replica that it removes is elected, or the {@link RemovalGuard} waits.
 *   <li>While the ISR is smaller than {@code min.insync.replicas}, replicas that leave the ISR join the ELR. They have
 *       all committed records. When the ISR is large enough again, the ELR becomes empty.
 *   <li>The {@link LeaderChoice} names the leader. Unless it comes from the ISR, it begins as the only in-sync replica.
 *       After an unclean election, it is marked as recovering.
 * </ol>
 *
 * @param partition the state before the change
 * @param doubted replicas that may have lost committed records, and so cannot be in the ELR
 */
public record PartitionChange(
        PartitionRegistration partition, Target target, ReplicaList doubted, LeaderChoice choice, Rules rules) {

    /**
     * @param hasElr the cluster uses eligible leader replicas
     * @param minIsr {@code min.insync.replicas}, capped at the number of replicas
     * @param mayRemove false while a reassignment must keep the replicas that it removes
     */
    public record Rules(MetadataVersion version, boolean hasElr, int minIsr, boolean mayRemove) {}

    /**
     * The properties that the partition is to have. Its leader and its eligible leader replicas follow from them.
     *
     * @param directories returns the data folder of a replica, whose broker id is given
     */
    public record Target(
            ReplicaList isr,
            Reassignment replicas,
            LeaderRecoveryState recovery,
            IntFunction<Uuid> directories,
            List<AbsentLog> absentLogs) {

        /** The present state. */
        public static Target of(PartitionRegistration partition) {
            return new Target(
                    partition.isr(),
                    Reassignment.of(partition),
                    partition.leaderRecoveryState(),
                    partition::directoryOf,
                    partition.absentLogs());
        }

        public Target with(ReplicaList newIsr) {
            return new Target(newIsr, replicas, recovery, directories, absentLogs);
        }

        public Target with(LeaderRecoveryState newRecovery) {
            return new Target(isr, replicas, newRecovery, directories, absentLogs);
        }

        public Target with(Reassignment newReplicas) {
            return new Target(isr, newReplicas, recovery, directories, absentLogs);
        }

        public Target in(IntFunction<Uuid> newDirectories) {
            return new Target(isr, replicas, recovery, newDirectories, absentLogs);
        }

        public Target with(List<AbsentLog> newAbsentLogs) {
            return new Target(isr, replicas, recovery, directories, newAbsentLogs);
        }
    }

    /** The record of the change; empty when nothing changes. The caller must set the record's topic and partition. */
    public Optional<PartitionChangeRecord> record() {
        PartitionChangeRecord record = target.replicas()
                .isrWhenFinished(target.isr())
                .filter(isr -> rules.mayRemove())
                .map(isr -> target.with(isr).with(target.replicas().finished()))
                .map(end -> new PartitionChange(partition, end, doubted, choice, rules).settle())
                .filter(ending -> !target.replicas().removing().contains(ending.leader()))
                .orElseGet(this::settle);
        return isNothing(record) ? Optional.empty() : Optional.of(record);
    }

    private PartitionChangeRecord settle() {
        ReplicaList newElr = eligible();
        Elected elected = choice.elect(target.replicas().replicas(), partition.leader(), target.isr(), newElr);
        PartitionChangeRecord record = new PartitionChangeRecord();
        ReplicaList newIsr = target.isr();
        boolean leaderChanges = elected.leader() != partition.leader();
        boolean startsAfresh = leaderChanges && elected.proof() != Elected.Proof.METADATA;
        if (leaderChanges) {
            record.leader(elected.leader());
            if (startsAfresh || newElr.contains(elected.leader())) {
                newIsr = ReplicaList.of(elected.leader());
                newElr = startsAfresh ? ReplicaList.EMPTY : newElr.without(elected.leader());
            }
            Invariant.check(
                    elected.leader() == PartitionRegistration.NO_LEADER || newIsr.contains(elected.leader()),
                    "a new leader is in sync",
                    elected);
            if (elected.proof() == Elected.Proof.NONE
                    && partition.leaderRecoveryState() != LeaderRecoveryState.RECOVERING) {
                record.leaderRecoveryState(LeaderRecoveryState.RECOVERING.code());
            }
        }
        newElr = rules.hasElr() ? newElr : ReplicaList.EMPTY;
        if (!newElr.equals(partition.elr())) {
            record.eligibleLeaderReplicas(newElr.toList());
        }
        boolean mayBeEmpty = rules.hasElr();
        if (startsAfresh || ((mayBeEmpty || !newIsr.isEmpty()) && !newIsr.equals(partition.isr()))) {
            record.isr(newIsr.toList());
        }
        bumpEpoch(record);
        setLastKnownLeader(record);
        setAssignment(record);
        if (target.recovery() != partition.leaderRecoveryState()) {
            record.leaderRecoveryState(target.recovery().code());
        }
        return record.unknownTaggedFields(AbsentLog.fieldsOf(target.absentLogs(), partition.absentLogs()));
    }

    private ReplicaList eligible() {
        if (!rules.hasElr()) {
            // The partition may still have an ELR from before the feature was switched off. It is used for this one
            // election.
            return partition.elr();
        }
        ReplicaList isr = target.isr();
        if (isr.size() >= rules.minIsr()) {
            return ReplicaList.EMPTY;
        }
        ReplicaList candidates = partition.elr().union(partition.isr());
        return candidates
                .filter(id -> !isr.contains(id)
                        && !doubted.contains(id)
                        && target.replicas().replicas().contains(id))
                .sorted();
    }

    /**
     * Raises the leader epoch when the partition loses a replica. A record that names a leader raises the epoch, even
     * if the same leader stays. Before metadata.version 3.6, the epoch also rises when a replica leaves the ISR
     * (KAFKA-15021).
     */
    private void bumpEpoch(PartitionChangeRecord record) {
        if (record.leader() != PartitionRegistration.NO_LEADER_CHANGE) {
            return;
        }
        boolean losesReplica = !target.replicas().replicas().containsAll(partition.replicas());
        boolean isrShrinks = record.isr() != null
                && rules.version().bumpsLeaderEpochOnIsrShrink()
                && !ReplicaList.from(record.isr()).containsAll(partition.isr());
        if (losesReplica || isrShrinks) {
            record.leader(partition.leader());
        }
    }

    /**
     * Remembers the last leader while the partition has none. While its log awaits a repair, replicas that lose their
     * place in the ELR line up behind it.
     */
    private void setLastKnownLeader(PartitionChangeRecord record) {
        if (!rules.hasElr()) {
            return;
        }
        if (record.leader() == PartitionRegistration.NO_LEADER
                && partition.hasLeader()
                && partition.lastKnownElr().isEmpty()) {
            record.lastKnownElr(List.of(partition.leader()));
        } else if (record.leader() >= 0 && !partition.lastKnownElr().isEmpty()) {
            record.lastKnownElr(List.of());
        } else if (choice.fallback() instanceof LeaderChoice.LastKnown known && known.awaitsRepair()) {
            ReplicaList inLine = known.leaders().union(partition.elr().filter(doubted::contains));
            if (!inLine.equals(known.leaders())) {
                record.lastKnownElr(inLine.toList());
            }
        }
    }

    private void setAssignment(PartitionChangeRecord record) {
        Reassignment wanted = target.replicas();
        if (rules.version().hasDirectoryAssignment()) {
            List<Uuid> directories = new ArrayList<>();
            wanted.replicas()
                    .toList()
                    .forEach(id -> directories.add(target.directories().apply(id)));
            if (!directories.equals(partition.directories())) {
                record.directories(directories);
            }
        }
        if (!wanted.replicas().equals(partition.replicas())) {
            record.replicas(wanted.replicas().toList());
        }
        if (!wanted.removing().equals(partition.removingReplicas())) {
            record.removingReplicas(wanted.removing().toList());
        }
        if (!wanted.adding().equals(partition.addingReplicas())) {
            record.addingReplicas(wanted.adding().toList());
        }
    }

    private static boolean isNothing(PartitionChangeRecord record) {
        return record.isr() == null
                && record.leader() == PartitionRegistration.NO_LEADER_CHANGE
                && record.leaderRecoveryState() == LeaderRecoveryState.NO_CHANGE
                && record.eligibleLeaderReplicas() == null
                && record.lastKnownElr() == null
                && record.replicas() == null
                && record.removingReplicas() == null
                && record.addingReplicas() == null
                && record.directories() == null
                && record.unknownTaggedFields().isEmpty();
    }
}
