package io.ottla.controller.decide;

import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Collects records that change the leaders and replicas of partitions, for example when a broker comes or goes. Made
 * for one decision, on the controller's thread.
 */
public final class PartitionUpdates {
    private static final int NONE = -1;
    private static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";

    private final DecisionInput input;
    private final ClusterImage image;
    private final MetadataVersion version;
    /** The default values of topic configurations, computed once. Most topics set none of their own. */
    private final Map<String, String> topicDefaults = new HashMap<>();

    private final List<VersionedRecord> records = new ArrayList<>();

    public PartitionUpdates(DecisionInput input) {
        this.input = input;
        this.image = input.image();
        this.version = input.version();
    }

    /** The records so far; the caller may add to the list. */
    public List<VersionedRecord> records() {
        return records;
    }

    /**
     * Updates the partitions of a broker that must stop leading. It is assumed to have kept all its records. Partitions
     * without a leader stay as they are, so that the broker may lead them when it returns.
     */
    PartitionUpdates brokerGoes(int brokerId) {
        if (image.topics().counts().inSyncOn(brokerId) == 0) {
            return this;
        }
        return update(partition -> partition.hasLeader() && partition.isr().contains(brokerId), brokerId, NONE, NONE);
    }

    /** Updates the partitions of a broker that is removed from the cluster. */
    PartitionUpdates brokerIsRemoved(int brokerId) {
        return updateEligible(brokerId, brokerId, NONE);
    }

    /** Updates the partitions of a broker that crashed, and may have lost records that were not synced. */
    PartitionUpdates brokerWentUncleanly(int brokerId) {
        return updateEligible(brokerId, NONE, brokerId);
    }

    private PartitionUpdates updateEligible(int brokerId, int removed, int uncleanShutdown) {
        if (image.topics().counts().inSyncOn(brokerId) == 0) {
            return this;
        }
        return update(
                partition ->
                        partition.isr().contains(brokerId) || partition.elr().contains(brokerId),
                removed,
                NONE,
                uncleanShutdown);
    }

    /**
     * Elects leaders for partitions that have none, now that the broker may lead. The image still shows the broker as
     * fenced.
     */
    PartitionUpdates brokerComes(int brokerId) {
        if (image.topics().counts().leaderless() == 0) {
            return this;
        }
        return update(partition -> !partition.hasLeader(), NONE, brokerId, NONE);
    }

    /** Updates the partitions whose replicas were in a failed data folder of the broker. */
    PartitionUpdates directoryFails(int brokerId, Uuid directory) {
        return update(
                partition -> partition.replicas().contains(brokerId)
                        && partition.directoryOf(brokerId).equals(directory),
                brokerId,
                NONE,
                NONE);
    }

    /**
     * Raises the epoch of each partition with an out-of-sync replica in a failed data folder. The leader may have
     * asked to add this replica before it knew of the failure. The controller then refuses that proposal.
     */
    PartitionUpdates endProposalsFor(int brokerId, List<Uuid> failed) {
        for (TopicImage topic : image.topics().all()) {
            topic.partitions().forEach((id, partition) -> {
                if (partition.hasLeader()
                        && partition.replicas().contains(brokerId)
                        && !partition.isr().contains(brokerId)
                        && failed.contains(partition.directoryOf(brokerId))) {
                    raiseEpoch(topic, id);
                }
            });
        }
        return this;
    }

    /**
     * Elects a leader. The rule {@code election} applies, whatever the topic's own rule says. Returns false if that
     * changes nothing.
     */
    public boolean elect(TopicImage topic, int partitionId, PartitionChange.Election election) {
        PartitionRegistration partition = topic.partition(partitionId);
        PartitionChange.Rules rules = rules(topic).with(election);
        return add(topic, partitionId, change(partition, PartitionChange.Target.of(partition), rules))
                .isPresent();
    }

    /** Gives the partition the state in {@code target}, and a leader if necessary. Returns the record, if any. */
    public Optional<PartitionChangeRecord> alter(TopicImage topic, int partitionId, PartitionChange.Target target) {
        return add(topic, partitionId, change(topic.partition(partitionId), target, rules(topic)));
    }

    /**
     * Like {@link #alter}, but {@code replica} may have lost records. It is removed from the eligible leader replicas
     * (ELR), and also from the in-sync replicas if another replica is in sync.
     *
     * <p>If all other replicas are offline, the partition waits for one of them. An empty log must not lead meanwhile:
     * the other replicas would delete their records on their return.
     *
     * <p>The metadata has no place to note an empty log. So the other replicas count as having records, even if they
     * lost their logs before.
     */
    public void alterAfterLoss(TopicImage topic, int partitionId, PartitionChange.Target target, int replica) {
        PartitionRegistration partition = topic.partition(partitionId);
        ReplicaList others = target.isr().without(replica);
        PartitionChange.Target wanted = others.isEmpty() ? target : target.with(others);
        IntPredicate acceptable = usable(image.nodes()::isActive, partition, wanted);
        ReplicaList successors = successors(partition, replica);
        IntPredicate hasRecords = id -> successors.contains(id) && acceptable.test(id);
        // These replicas have all records, even if they cannot lead yet. One may still be recovering its log.
        ReplicaList awaited =
                others.union(partition.elr()).union(partition.lastKnownElr()).without(replica);
        // A replica that comes from LOST has a repaired log. For a new log, the broker reports another folder first.
        boolean hasNewLog = !partition.directoryOf(replica).equals(DirectoryIds.LOST);
        boolean isLast = hasNewLog && awaited.isEmpty();
        PartitionChange.Target none = target.with(ReplicaList.EMPTY);
        ReplicaList away = away(successors, topic, partition);
        // No replica has all records. A log that lacks some is better than an empty one.
        if (isLast && !successors.filter(acceptable).isEmpty()) {
            PartitionChange.Rules unclean = rules(topic).with(PartitionChange.Election.UNCLEAN);
            add(topic, partitionId, new PartitionChange(partition, none, replica, hasRecords, unclean));
        } else if (isLast && !away.isEmpty()) {
            await(away, topic, partitionId, none, replica);
        } else if (hasNewLog && !isLast && partition.lastKnownElr().contains(replica) && !allowsUnclean(topic)) {
            // Only the others can have records now. They stay the better choice even if they return from a crash.
            await(awaited, topic, partitionId, none, replica);
        } else if (hasNewLog) {
            add(topic, partitionId, new PartitionChange(partition, wanted, replica, acceptable, rules(topic)));
        } else {
            addAndRemember(
                    topic, partitionId, new PartitionChange(partition, wanted, replica, acceptable, rules(topic)));
        }
    }

    /**
     * The replicas that may lead in place of a lost log. Those that a reassignment adds may have copied little so far.
     * They count only if there are no others.
     */
    private static ReplicaList successors(PartitionRegistration partition, int lost) {
        ReplicaList others = partition.replicas().without(lost);
        ReplicaList older = others.filter(id -> !partition.addingReplicas().contains(id));
        return older.isEmpty() ? others : older;
    }

    /**
     * Records {@code others} as the last known leaders. Any of them leads on its return, unless the log of the first has
     * failed.
     */
    private void await(ReplicaList others, TopicImage topic, int partitionId, PartitionChange.Target target, int lost) {
        PartitionRegistration partition = topic.partition(partitionId);
        add(topic, partitionId, new PartitionChange(partition, target, lost, id -> false, rules(topic)))
                .ifPresent(record -> record.lastKnownElr(others.toList()));
    }

    /**
     * The replicas that may return with records: their brokers are down, or their logs or folders have failed.
     * Empty if the partition must not wait for them: the topic allows unclean elections, or the cluster does not record
     * last known leaders.
     */
    private ReplicaList away(ReplicaList replicas, TopicImage topic, PartitionRegistration partition) {
        if (!image.features().hasEligibleLeaderReplicas() || allowsUnclean(topic)) {
            return ReplicaList.EMPTY;
        }
        ReplicaList away = replicas.filter(id -> !partition.isOnlyTarget(id)
                && image.nodes().broker(id) != null
                && !(image.nodes().isActive(id) && image.nodes().isOnline(id, partition.directoryOf(id))));
        // Failed logs come last. A failed log in the first place makes the others wait for its repair.
        return away.filter(id -> !partition.directoryOf(id).equals(DirectoryIds.LOST))
                .union(away);
    }

    /** Raises only the partition epoch. The controller then refuses proposals with the old epoch. */
    public void raiseEpoch(TopicImage topic, int partitionId) {
        PartitionChangeRecord record =
                new PartitionChangeRecord().topicId(topic.id()).partitionId(partitionId);
        records.add(new VersionedRecord(record, version.partitionRecordVersion()));
    }

    /** Tells if a replica that lacks records may lead when no other can ({@code unclean.leader.election.enable}). */
    public boolean allowsUnclean(TopicImage topic) {
        return Boolean.parseBoolean(topicValue(UNCLEAN_ELECTION, topic));
    }

    private PartitionChange change(
            PartitionRegistration partition, PartitionChange.Target target, PartitionChange.Rules rules) {
        return new PartitionChange(partition, target, NONE, usable(image.nodes()::isActive, partition, target), rules);
    }

    /**
     * Returns a predicate for the brokers that may lead. A new replica is not among them, since it has no records yet.
     */
    private IntPredicate usable(IntPredicate active, PartitionRegistration partition, PartitionChange.Target target) {
        return id -> active.test(id)
                && partition.replicas().contains(id)
                && target.replicas().replicas().contains(id)
                && image.nodes().isOnline(id, target.directories().apply(id));
    }

    private PartitionUpdates update(
            Predicate<PartitionRegistration> concerned, int removed, int added, int uncleanShutdown) {
        IntPredicate active = id -> id != removed
                && id != uncleanShutdown
                && (id == added || image.nodes().isActive(id));
        for (TopicImage topic : image.topics().all()) {
            topic.partitions().forEach((id, partition) -> {
                if (concerned.test(partition)) {
                    ReplicaList isr = partition.isr().without(removed).without(uncleanShutdown);
                    PartitionChange.Target target =
                            PartitionChange.Target.of(partition).with(isr);
                    IntPredicate acceptable = usable(active, partition, target);
                    PartitionChange.Target wanted =
                            partition.hasLeader() ? target : target.with(present(isr, acceptable));
                    addAndRemember(
                            topic,
                            id,
                            new PartitionChange(partition, wanted, uncleanShutdown, acceptable, rules(topic)));
                }
            });
        }
        return this;
    }

    /**
     * Returns the in-sync replicas that may lead; all in-sync replicas if none may. {@link EligibleReplicas} can make a
     * replica in-sync while its broker is down. A new leader must not wait for such a replica.
     */
    private static ReplicaList present(ReplicaList isr, IntPredicate acceptable) {
        ReplicaList present = isr.filter(acceptable);
        return present.isEmpty() ? isr : present;
    }

    /**
     * Adds a change that may remove a replica from the ELR because it may have lost records. While the last leader's log
     * has failed, this replica is added to the last known leaders. If that log is beyond repair, the replica then leads
     * before those that had fallen behind.
     */
    private void addAndRemember(TopicImage topic, int partitionId, PartitionChange change) {
        PartitionRegistration partition = change.partition();
        int replica = change.uncleanShutdown();
        boolean isSecondBest = partition.elr().contains(replica)
                && !partition.lastKnownElr().contains(replica)
                && change.awaitsRepair();
        add(topic, partitionId, change)
                .filter(record -> isSecondBest && record.leader() == PartitionRegistration.NO_LEADER_CHANGE)
                .ifPresent(record -> record.lastKnownElr(
                        partition.lastKnownElr().union(ReplicaList.of(replica)).toList()));
    }

    private Optional<PartitionChangeRecord> add(TopicImage topic, int partitionId, PartitionChange change) {
        Optional<PartitionChangeRecord> record = change.record();
        record.ifPresent(changed -> records.add(new VersionedRecord(
                changed.topicId(topic.id()).partitionId(partitionId), version.partitionRecordVersion())));
        return record;
    }

    private PartitionChange.Rules rules(TopicImage topic) {
        int minIsr = Integer.parseInt(topicValue(ConfigChange.MIN_INSYNC_REPLICAS, topic));
        return new PartitionChange.Rules(
                version,
                image.features().hasEligibleLeaderReplicas(),
                Math.min(minIsr, topic.partition(0).replicas().size()),
                allowsUnclean(topic) ? PartitionChange.Election.UNCLEAN : PartitionChange.Election.CLEAN);
    }

    private String topicValue(String key, TopicImage topic) {
        Map<String, String> own = image.configs().ofTopic(topic.name());
        return own.containsKey(key)
                ? effective(key, own)
                : topicDefaults.computeIfAbsent(key, any -> effective(any, Map.of()));
    }

    private String effective(String key, Map<String, String> own) {
        return input.rules()
                .configs()
                .effectiveTopicValue(key, own, input.rules().nodeId(), image);
    }
}
