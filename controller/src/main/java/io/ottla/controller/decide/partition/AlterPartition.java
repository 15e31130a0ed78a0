package io.ottla.controller.decide.partition;

import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.BrokerEpochs;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.PartitionChange;
import io.ottla.controller.decide.PartitionUpdates;
import io.ottla.controller.decide.election.Ballot;
import io.ottla.controller.image.AbsentLog;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.LeaderRecoveryState;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.PartitionChangeRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Controller command: changes the in-sync replicas (ISR) of partitions, as their leader proposes. Each partition
 * succeeds or fails by itself.
 *
 * @param brokerId the leader of the partitions
 */
public record AlterPartition(int brokerId, long brokerEpoch, List<Proposal> proposals)
        implements Command<List<AlterPartition.Outcome>> {

    /**
     * The ISR that the leader wants, and all its notes about the other replicas.
     *
     * @param leaderEpoch the leader epoch that the leader knows
     * @param partitionEpoch the partition epoch that the leader knows
     */
    public record Proposal(
            Uuid topicId,
            int partitionId,
            int leaderEpoch,
            int partitionEpoch,
            List<Member> isr,
            LeaderRecoveryState recovery,
            List<AbsentLog> absentLogs) {
        public Proposal {
            absentLogs = List.copyOf(absentLogs);
            isr = List.copyOf(isr);
        }
    }

    /** @param brokerEpoch the broker epoch that the replica sent in its fetch; {@link #ANY_EPOCH} if it is unknown */
    public record Member(int brokerId, long brokerEpoch) {
        public static final long ANY_EPOCH = -1;
    }

    /** The result for one partition. */
    public sealed interface Outcome {}

    /** The partition's state after the change. */
    public record Altered(
            int leader, int leaderEpoch, ReplicaList isr, LeaderRecoveryState recovery, int partitionEpoch)
            implements Outcome {}

    /**
     * The leader has to look at the metadata again. After {@link ErrorCode#NEW_LEADER_ELECTED}, the ISR has changed and
     * another replica leads. After any other error, the ISR is as before.
     */
    public record Refused(ErrorCode error) implements Outcome {}

    private record Place(Uuid topicId, int partitionId) {}

    public AlterPartition {
        proposals = List.copyOf(proposals);
    }

    /** The reply holds the outcomes in the order of the proposals. */
    @Override
    public Decision<List<Outcome>> decide(DecisionInput input) {
        Optional<ApiError> stale = BrokerEpochs.check(brokerId, brokerEpoch, input.image());
        if (stale.isPresent()) {
            return new Decision.Rejected<>(stale.get());
        }
        PartitionUpdates updates = new PartitionUpdates(input);
        List<Outcome> outcomes = new ArrayList<>(proposals.size());
        Set<Place> decided = new HashSet<>();
        for (Proposal proposal : proposals) {
            boolean isFirst = decided.add(new Place(proposal.topicId(), proposal.partitionId()));
            outcomes.add(isFirst ? decide(proposal, input, updates) : new Refused(ErrorCode.INVALID_REQUEST));
        }
        return Decision.of(updates.records(), outcomes);
    }

    private Outcome decide(Proposal proposal, DecisionInput input, PartitionUpdates updates) {
        TopicImage topic = input.image().topics().topic(proposal.topicId());
        if (topic == null) {
            return new Refused(ErrorCode.UNKNOWN_TOPIC_ID);
        }
        PartitionRegistration partition = topic.partition(proposal.partitionId());
        if (partition == null) {
            return new Refused(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        Optional<ErrorCode> error = checkEpochs(proposal, partition)
                .or(() -> checkIsr(proposal, partition))
                .or(() -> checkMembers(proposal, input.image().nodes()));
        if (error.isPresent()) {
            if (error.get() == ErrorCode.INELIGIBLE_REPLICA) {
                // An old copy of this proposal may still arrive, after the leader has dropped the proposal. The new
                // partition epoch makes the controller refuse that copy.
                updates.raiseEpoch(topic, proposal.partitionId());
            }
            return new Refused(error.get());
        }
        List<AbsentLog> obeyed = proposal.absentLogs().stream()
                .filter(note -> Ballot.obeyNotes(
                        partition.replicas().without(note.replica()),
                        input.image().nodes()))
                .toList();
        PartitionChange.Target target = PartitionChange.Target.of(partition)
                .with(isrOf(proposal))
                .with(proposal.recovery())
                .with(obeyed);
        Optional<PartitionChangeRecord> change = updates.alter(topic, proposal.partitionId(), target);
        boolean leaderChanges = change.isPresent()
                && change.get().leader() != PartitionRegistration.NO_LEADER_CHANGE
                && change.get().leader() != brokerId;
        if (leaderChanges) {
            return new Refused(ErrorCode.NEW_LEADER_ELECTED);
        }
        PartitionRegistration after = change.map(partition::merge).orElse(partition);
        return new Altered(
                after.leader(), after.leaderEpoch(), after.isr(), after.leaderRecoveryState(), after.partitionEpoch());
    }

    /** If the leader knows a higher epoch than this controller, another controller has taken over. */
    private Optional<ErrorCode> checkEpochs(Proposal proposal, PartitionRegistration partition) {
        if (proposal.leaderEpoch() > partition.leaderEpoch()
                || proposal.partitionEpoch() > partition.partitionEpoch()) {
            return Optional.of(ErrorCode.NOT_CONTROLLER);
        }
        if (proposal.leaderEpoch() < partition.leaderEpoch()) {
            return Optional.of(ErrorCode.FENCED_LEADER_EPOCH);
        }
        if (partition.leader() != brokerId) {
            return Optional.of(ErrorCode.INVALID_REQUEST);
        }
        return proposal.partitionEpoch() < partition.partitionEpoch()
                ? Optional.of(ErrorCode.INVALID_UPDATE_VERSION)
                : Optional.empty();
    }

    /** A recovering leader has to be alone in the ISR. A leader that has recovered cannot become recovering again. */
    private Optional<ErrorCode> checkIsr(Proposal proposal, PartitionRegistration partition) {
        ReplicaList isr = isrOf(proposal);
        boolean isSet = isr.toList().stream().distinct().count() == isr.size();
        boolean isRecovering = proposal.recovery() == LeaderRecoveryState.RECOVERING;
        boolean mayRecover = isr.size() == 1 && partition.leaderRecoveryState() == LeaderRecoveryState.RECOVERING;
        boolean isValid = isSet
                && partition.replicas().containsAll(isr)
                && isr.contains(brokerId)
                && (!isRecovering || mayRecover);
        return isValid ? Optional.empty() : Optional.of(ErrorCode.INVALID_REQUEST);
    }

    /**
     * Refuses a broker that is not active. Also refuses one that has restarted since its fetch, because it may have
     * lost what it had fetched.
     */
    private static Optional<ErrorCode> checkMembers(Proposal proposal, NodesImage nodes) {
        for (Member member : proposal.isr()) {
            BrokerRegistration broker = nodes.broker(member.brokerId());
            boolean isEligible = broker != null
                    && broker.isActive()
                    && (member.brokerEpoch() == Member.ANY_EPOCH || member.brokerEpoch() == broker.epoch());
            if (!isEligible) {
                return Optional.of(ErrorCode.INELIGIBLE_REPLICA);
            }
        }
        return Optional.empty();
    }

    private static ReplicaList isrOf(Proposal proposal) {
        return ReplicaList.from(proposal.isr().stream().map(Member::brokerId).toList());
    }
}
