package io.ottla.controller.decide;

import io.ottla.controller.decide.election.Ballot;
import io.ottla.controller.decide.election.BrokenLinks;
import io.ottla.controller.decide.election.Elected;
import io.ottla.controller.decide.election.Election;
import io.ottla.controller.decide.election.LeaderChoice;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.image.AutoMinInSync;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.HandOver;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Collects records that change the leaders and replicas of partitions, for example when a broker comes or goes. Made
 * for one decision, on the controller's thread.
 */
public final class PartitionUpdates {
    private static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";

    private final DecisionInput input;
    private final ClusterImage image;
    private final MetadataVersion version;
    /** The default values of topic configurations, computed once. Most topics set none of their own. */
    private final Map<String, String> topicDefaults = new HashMap<>();

    /** Null until it is needed, since it takes time for each broker. */
    private Boolean isMinInSyncAuto;

    private final List<VersionedRecord> records = new ArrayList<>();

    /** The partitions to which an event of a broker is limited; empty for all of that broker. */
    private final Optional<List<TopicPartition>> limit;

    public PartitionUpdates(DecisionInput input) {
        this(input, Optional.empty());
    }

    /** For a {@link BrokerCommand.Step}: an event of the broker changes only these of its partitions. */
    PartitionUpdates(DecisionInput input, List<TopicPartition> partitions) {
        this(input, Optional.of(partitions));
    }

    private PartitionUpdates(DecisionInput input, Optional<List<TopicPartition>> limit) {
        this.limit = limit;
        this.input = input;
        this.image = input.image();
        this.version = input.version();
    }

    /** The records so far; the caller may add to the list. */
    public List<VersionedRecord> records() {
        return records;
    }

    /** Visits the broker's partitions, within the limit. */
    private void forEachOn(int brokerId, TopicsImage.Visitor visitor) {
        TopicsImage topics = image.topics();
        topics.forEach(
                limit.isPresent() ? limit.get() : topics.index().on(brokerId).all(), visitor);
    }

    PartitionUpdates brokerComes(int brokerId) {
        return image.topics().counts().leaderless() == 0 ? this : after(new BrokerEvent.Comes(brokerId));
    }

    PartitionUpdates brokerGoes(int brokerId) {
        return brokerGoes(brokerId, Set.of());
    }

    PartitionUpdates brokerGoes(int brokerId, Set<Integer> alsoLost) {
        return isNowhereInSync(brokerId) ? this : after(new BrokerEvent.Goes(brokerId, alsoLost));
    }

    PartitionUpdates brokerStops(int brokerId) {
        return isNowhereInSync(brokerId) ? this : after(new BrokerEvent.Stops(brokerId));
    }

    PartitionUpdates brokerIsRemoved(int brokerId) {
        return isNowhereInSync(brokerId) ? this : after(new BrokerEvent.Removed(brokerId));
    }

    PartitionUpdates brokerWentUncleanly(int brokerId) {
        return isNowhereInSync(brokerId) ? this : after(new BrokerEvent.Crashed(brokerId));
    }

    PartitionUpdates directoryFails(int brokerId, Uuid directory) {
        return after(new BrokerEvent.FolderFailed(brokerId, directory));
    }

    private boolean isNowhereInSync(int brokerId) {
        return image.topics().counts().inSyncOn(brokerId) == 0;
    }

    /** A step leaves an active broker the partitions that no other can lead. {@link BrokerCommand} tells why. */
    private PartitionUpdates after(BrokerEvent event) {
        boolean keepsLeaders = limit.isPresent() && image.nodes().isActive(event.brokerId());
        forEachOn(event.brokerId(), (topic, id, partition) -> {
            if (event.concerns(partition)) {
                Optional<PartitionChangeRecord> record = change(event, topic, id);
                if (endsLead(record, partition)) {
                    record = keepsLeaders ? Optional.empty() : change(event.asLastResort(partition), topic, id);
                } else if (event instanceof BrokerEvent.Stops && awaitsHandOver(record, partition)) {
                    record = Optional.of(asking(HandOver.NEXT_LEADER))
                            .filter(_ -> partition.handOver() != HandOver.NEXT_LEADER);
                }
                record.ifPresent(changed -> add(topic, id, changed));
            }
        });
        return this;
    }

    private Optional<PartitionChangeRecord> change(BrokerEvent event, TopicImage topic, int partitionId) {
        PartitionRegistration partition = topic.partition(partitionId);
        IntPredicate active = id -> id == event.brokerId()
                ? event.mayLead()
                : !event.removes(id) && mayLead(partition).test(id);
        PartitionChange.Target target = PartitionChange.Target.of(partition);
        LeaderChoice choice = choice(electionOf(topic), active, partition, target);
        ReplicaList isr = partition.isr().filter(id -> !event.removes(id));
        ReplicaList wanted = partition.hasLeader() ? isr : present(isr, choice.acceptable());
        return change(topic, partitionId, target.with(wanted), event.doubted(), choice);
    }

    private static boolean endsLead(Optional<PartitionChangeRecord> record, PartitionRegistration partition) {
        return partition.hasLeader() && record.isPresent() && record.get().leader() == PartitionRegistration.NO_LEADER;
    }

    /** The active brokers, and a stopping leader until its own hand-over. */
    private IntPredicate mayLead(PartitionRegistration partition) {
        return id -> image.nodes().isActive(id) || (id == partition.leader() && canHandOver(partition));
    }

    private boolean canHandOver(PartitionRegistration partition) {
        BrokerRegistration leader = image.nodes().broker(partition.leader());
        return leader != null && !leader.fenced() && leader.pausesForHandOvers();
    }

    /** True if the record passes the lead to another replica, and the leader can prepare for that. */
    private boolean awaitsHandOver(Optional<PartitionChangeRecord> record, PartitionRegistration partition) {
        return record.isPresent()
                && record.get().leader() >= 0
                && !keepsLeader(record.get(), partition)
                && canHandOver(partition);
    }

    private static boolean keepsLeader(PartitionChangeRecord record, PartitionRegistration partition) {
        return record.leader() == PartitionRegistration.NO_LEADER_CHANGE || record.leader() == partition.leader();
    }

    private static PartitionChangeRecord asking(HandOver request) {
        return new PartitionChangeRecord().unknownTaggedFields(request.addTo(List.of()));
    }

    /** Holds the election that has waited for a {@link HandOver}. Ends the request, even if the leader has to stay. */
    public void endHandOver(TopicImage topic, int partitionId) {
        PartitionRegistration partition = topic.partition(partitionId);
        boolean stops = !image.nodes().isActive(partition.leader());
        PartitionChange.Target target = PartitionChange.Target.of(partition)
                .with(stops ? partition.isr().without(partition.leader()) : partition.isr());
        Election election =
                stops || partition.handOver() == HandOver.END_OF_MOVE ? electionOf(topic) : Election.PREFERRED;
        LeaderChoice choice = choice(election, image.nodes()::isActive, partition, target);
        // The request has made the reports of the RemovalGuard outdated, but only bad news changes its verdict.
        boolean mayRemove = partition.handOver() == HandOver.END_OF_MOVE
                ? !input.sessions()
                        .logs()
                        .showDamage(
                                new PartitionId(topic.id(), partitionId),
                                target.replicas().finished().replicas(),
                                image)
                : mayRemove(topic, partitionId, target);
        write(
                topic,
                partitionId,
                new PartitionChange(partition, target, ReplicaList.EMPTY, choice, rules(topic, partitionId, mayRemove))
                        .record()
                        .orElseGet(PartitionChangeRecord::new));
    }

    /**
     * Raises the epoch of each partition with an out-of-sync replica in a failed data folder. The leader may have
     * asked to add this replica before it knew of the failure. The controller then refuses that proposal.
     */
    PartitionUpdates endProposalsFor(int brokerId, List<Uuid> failed) {
        forEachOn(brokerId, (topic, id, partition) -> {
            if (partition.hasLeader()
                    && partition.replicas().contains(brokerId)
                    && !partition.isr().contains(brokerId)
                    && failed.contains(partition.directoryOf(brokerId))) {
                raiseEpoch(topic, id);
            }
        });
        return this;
    }

    /**
     * Elects a leader. The rule {@code election} applies, whatever the topic's own rule says. Returns false if that
     * changes nothing. A leader that can is first asked for a {@link HandOver}.
     */
    public boolean elect(TopicImage topic, int partitionId, Election election) {
        PartitionRegistration partition = topic.partition(partitionId);
        PartitionChange.Target target = PartitionChange.Target.of(partition);
        LeaderChoice choice = choice(election, mayLead(partition), partition, target);
        Optional<PartitionChangeRecord> record = change(topic, partitionId, target, ReplicaList.EMPTY, choice);
        record.ifPresent(changed ->
                add(topic, partitionId, awaitsHandOver(record, partition) ? asking(HandOver.NEXT_LEADER) : changed));
        return record.isPresent();
    }

    /**
     * Passes the lead to one of {@code successors}, and sets the in-sync replicas. Changes nothing and returns false
     * unless a successor has all committed records.
     */
    boolean handOver(TopicImage topic, int partitionId, ReplicaList successors, ReplicaList isr) {
        PartitionRegistration partition = topic.partition(partitionId);
        PartitionChange.Target target = PartitionChange.Target.of(partition).with(isr);
        LeaderChoice choice = new LeaderChoice(
                Election.CLEAN,
                usable(successors::contains, partition, target),
                new LeaderChoice.ByLogs(Elected.NOBODY),
                input.sessions().links());
        Optional<PartitionChangeRecord> record = change(topic, partitionId, target, ReplicaList.EMPTY, choice)
                .filter(changed -> partition.merge(changed).hasLeader());
        record.ifPresent(changed -> add(topic, partitionId, changed));
        return record.isPresent();
    }

    /** Lets the winner of a {@link Ballot} lead. */
    public void install(TopicImage topic, int partitionId, Elected winner) {
        PartitionChange.Target target = PartitionChange.Target.of(topic.partition(partitionId));
        add(topic, partitionId, target, ReplicaList.EMPTY, LeaderChoice.byLogs(winner));
    }

    /** Gives the partition the state in {@code target}, and a leader if necessary. Returns the record, if any. */
    public Optional<PartitionChangeRecord> alter(TopicImage topic, int partitionId, PartitionChange.Target target) {
        return alter(topic, partitionId, target, ReplicaList.EMPTY);
    }

    /** @param doubted replicas that may have lost records, and so leave the eligible leader replicas */
    public Optional<PartitionChangeRecord> alter(
            TopicImage topic, int partitionId, PartitionChange.Target target, ReplicaList doubted) {
        return alter(topic, partitionId, target, doubted, _ -> true);
    }

    /** @param isAllowed limits the choice of the leader */
    public Optional<PartitionChangeRecord> alter(
            TopicImage topic,
            int partitionId,
            PartitionChange.Target target,
            ReplicaList doubted,
            IntPredicate isAllowed) {
        IntPredicate active = isAllowed.and(mayLead(topic.partition(partitionId)));
        LeaderChoice choice = choice(electionOf(topic), active, topic.partition(partitionId), target);
        return add(topic, partitionId, target, doubted, choice);
    }

    /**
     * Keeps an empty log from leading where logs cannot be compared: {@code heirs} become the last known leaders. A
     * cluster without eligible leader replicas cannot remember them. There, the empty log leads if none of them can.
     */
    public void passOver(
            TopicImage topic, int partitionId, PartitionChange.Target target, int empty, ReplicaList heirs) {
        PartitionRegistration partition = topic.partition(partitionId);
        boolean remembers = image.features().hasEligibleLeaderReplicas();
        LeaderChoice choice = new LeaderChoice(
                electionOf(topic),
                usable(image.nodes()::isActive, partition, target),
                remembers
                        ? lastKnown(heirs, target)
                        : new LeaderChoice.LastKnown(heirs.union(ReplicaList.of(empty)), false));
        add(topic, partitionId, target, ReplicaList.of(empty), choice)
                .filter(record -> remembers && !partition.merge(record).hasLeader())
                .ifPresent(record -> record.lastKnownElr(heirs.toList()));
    }

    /** Raises only the partition epoch. The controller then refuses proposals with the old epoch. */
    public void raiseEpoch(TopicImage topic, int partitionId) {
        add(topic, partitionId, new PartitionChangeRecord());
    }

    /** Tells if a replica that lacks records may lead when no other can ({@code unclean.leader.election.enable}). */
    public boolean allowsUnclean(TopicImage topic) {
        return Boolean.parseBoolean(topicValue(UNCLEAN_ELECTION, topic));
    }

    /** The kind of election that the topic's configuration asks for. */
    public Election electionOf(TopicImage topic) {
        return allowsUnclean(topic) ? Election.UNCLEAN : Election.CLEAN;
    }

    /** {@code min.insync.replicas}, capped at the number of replicas. */
    public int minIsr(TopicImage topic, int partitionId) {
        int configured = Integer.parseInt(topicValue(ConfigChange.MIN_INSYNC_REPLICAS, topic));
        if (isMinInSyncAuto == null) {
            isMinInSyncAuto = AutoMinInSync.isOn(image);
        }
        return isMinInSyncAuto
                        && AutoMinInSync.raises(image.configs().ofTopic(topic.name()), topic.partition(partitionId))
                ? AutoMinInSync.RAISED
                : Math.min(configured, topic.partition(0).replicas().size());
    }

    private LeaderChoice choice(
            Election election, IntPredicate active, PartitionRegistration partition, PartitionChange.Target target) {
        boolean hasElr = image.features().hasEligibleLeaderReplicas();
        IntPredicate acceptable = usable(active, partition, target);
        BrokenLinks links = input.sessions().links();
        if (target.replicas().replicas().size() == 1 || !Ballot.isPossible(partition, image.nodes())) {
            ReplicaList leaders = hasElr ? partition.lastKnownElr() : ReplicaList.EMPTY;
            return new LeaderChoice(election, acceptable, lastKnown(leaders, target), links);
        }
        // Without eligible leader replicas, the last leader stays in the ISR even if it loses its log.
        return hasElr || partition.hasLeader()
                ? new LeaderChoice(election, acceptable, new LeaderChoice.ByLogs(Elected.NOBODY), links)
                : LeaderChoice.byLogs(Elected.NOBODY);
    }

    private static LeaderChoice.LastKnown lastKnown(ReplicaList leaders, PartitionChange.Target target) {
        boolean awaitsRepair = !leaders.isEmpty()
                && target.replicas().replicas().contains(leaders.get(0))
                && target.directories().apply(leaders.get(0)).equals(DirectoryIds.LOST);
        return new LeaderChoice.LastKnown(leaders, awaitsRepair);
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

    /**
     * Returns the in-sync replicas that may lead; all in-sync replicas if none may. {@link EligibleReplicas} can make a
     * replica in-sync while its broker is down. A new leader must not wait for such a replica.
     */
    private static ReplicaList present(ReplicaList isr, IntPredicate acceptable) {
        ReplicaList present = isr.filter(acceptable);
        return present.isEmpty() ? isr : present;
    }

    private Optional<PartitionChangeRecord> add(
            TopicImage topic,
            int partitionId,
            PartitionChange.Target target,
            ReplicaList doubted,
            LeaderChoice choice) {
        Optional<PartitionChangeRecord> record = change(topic, partitionId, target, doubted, choice);
        record.ifPresent(changed -> add(topic, partitionId, changed));
        return record;
    }

    /** Repeats an open request for the next leader. The end of a move is asked for anew, after new reports. */
    private void add(TopicImage topic, int partitionId, PartitionChangeRecord record) {
        PartitionRegistration partition = topic.partition(partitionId);
        if (partition.handOver() == HandOver.NEXT_LEADER
                && keepsLeader(record, partition)
                && HandOver.in(record.unknownTaggedFields()) == HandOver.NONE) {
            record.unknownTaggedFields(HandOver.NEXT_LEADER.addTo(record.unknownTaggedFields()));
        }
        write(topic, partitionId, record);
    }

    private void write(TopicImage topic, int partitionId, PartitionChangeRecord record) {
        records.add(new VersionedRecord(
                record.topicId(topic.id()).partitionId(partitionId), version.partitionRecordVersion()));
    }

    private Optional<PartitionChangeRecord> change(
            TopicImage topic,
            int partitionId,
            PartitionChange.Target target,
            ReplicaList doubted,
            LeaderChoice choice) {
        PartitionRegistration partition = topic.partition(partitionId);
        boolean mayRemove = mayRemove(topic, partitionId, target);
        Optional<PartitionChangeRecord> record =
                new PartitionChange(partition, target, doubted, choice, rules(topic, partitionId, mayRemove)).record();
        if (!mayRemove
                || !target.replicas().removing().contains(partition.leader())
                || !awaitsHandOver(record, partition)) {
            return record;
        }
        Optional<PartitionChangeRecord> unfinished =
                new PartitionChange(partition, target, doubted, choice, rules(topic, partitionId, false)).record();
        if (unfinished.isPresent() && !keepsLeader(unfinished.get(), partition)) {
            return record;
        }
        // Only the end of the move would take the lead away.
        if (partition.isHandingOver()) {
            return unfinished;
        }
        PartitionChangeRecord asking = unfinished.orElseGet(PartitionChangeRecord::new);
        return Optional.of(asking.unknownTaggedFields(HandOver.END_OF_MOVE.addTo(asking.unknownTaggedFields())));
    }

    private PartitionChange.Rules rules(TopicImage topic, int partitionId, boolean mayRemove) {
        return new PartitionChange.Rules(
                version, image.features().hasEligibleLeaderReplicas(), minIsr(topic, partitionId), mayRemove);
    }

    private boolean mayRemove(TopicImage topic, int partitionId, PartitionChange.Target target) {
        if (target.replicas().removing().isEmpty()) {
            return true;
        }
        PartitionRegistration partition = topic.partition(partitionId);
        // Reports that were sent for another reason prove nothing.
        ReplicaList reporters = partition.hasLeader() && target.replicas().equals(Reassignment.of(partition))
                ? RemovalGuard.of(partition, image.nodes()).reporters()
                : ReplicaList.EMPTY;
        PartitionId id = new PartitionId(topic.id(), partitionId);
        return reporters
                .filter(replica -> input.sessions().logs().isWhole(id, replica, image))
                .containsAll(new RemovalGuard(target.replicas(), target.isr(), image.nodes())
                        .awaited(partition, minIsr(topic, partitionId)));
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
