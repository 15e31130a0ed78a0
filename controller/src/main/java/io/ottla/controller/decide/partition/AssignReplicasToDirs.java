package io.ottla.controller.decide.partition;

import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.BrokerEpochs;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.PartitionChange;
import io.ottla.controller.decide.PartitionUpdates;
import io.ottla.controller.decide.election.Ballot;
import io.ottla.controller.image.DirectoryIds;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Controller command: records the data folders in which a broker keeps its replicas (KIP-858). If a replica's folder is
 * offline, the replica leaves the in-sync replicas. Each partition succeeds or fails by itself. But a new controller
 * may refuse the whole command until it has had a heartbeat of the broker, which then repeats the command.
 */
public record AssignReplicasToDirs(int brokerId, long brokerEpoch, List<Assignment> assignments)
        implements Command<List<ErrorCode>> {

    /**
     * @param directory the id of the folder that holds the broker's replica
     * @param partitionEpoch the epoch in which a working replica has chosen to step aside. The report is ignored in any
     *     other epoch, since the replicas that it counts on may have left. {@link #ANY_EPOCH} for all other reports
     * @param successors the only replicas that may take over from a leader that steps aside; empty if any may
     */
    public record Assignment(
            Uuid directory, Uuid topicId, int partitionId, int partitionEpoch, ReplicaList successors) {
        public static final int ANY_EPOCH = -1;

        public Assignment(Uuid directory, Uuid topicId, int partitionId) {
            this(directory, topicId, partitionId, ANY_EPOCH, ReplicaList.EMPTY);
        }

        private boolean allows(int successor) {
            return successors.isEmpty() || successors.contains(successor);
        }
    }

    public AssignReplicasToDirs {
        assignments = List.copyOf(assignments);
    }

    /** The reply holds the error of each assignment, in their order; {@link ErrorCode#NONE} for success. */
    @Override
    public Decision<List<ErrorCode>> decide(DecisionInput input) {
        if (!input.version().hasDirectoryAssignment()) {
            return Decision.reject(ErrorCode.UNSUPPORTED_VERSION, "Directory assignment is not supported yet.");
        }
        Optional<ApiError> stale = BrokerEpochs.check(brokerId, brokerEpoch, input.image());
        if (stale.isPresent()) {
            return new Decision.Rejected<>(stale.get());
        }
        if (!input.sessions().knowsFailures(brokerId)
                && assignments.stream().anyMatch(one -> isInOfflineFolder(one, input))) {
            // Only the next heartbeat tells a delayed report from the news of a replaced folder.
            return Decision.reject(ErrorCode.REQUEST_TIMED_OUT, "The controller waits for a heartbeat of the broker.");
        }
        PartitionUpdates updates = new PartitionUpdates(input);
        List<ErrorCode> errors = new ArrayList<>(assignments.size());
        for (Assignment assignment : assignments) {
            errors.add(assign(assignment, input, updates));
        }
        return Decision.of(updates.records(), errors);
    }

    /** True if the metadata has the replica in a folder that is offline. */
    private boolean isInOfflineFolder(Assignment assignment, DecisionInput input) {
        TopicImage topic = input.image().topics().topic(assignment.topicId());
        PartitionRegistration partition = topic == null ? null : topic.partition(assignment.partitionId());
        return partition != null
                && partition.replicas().contains(brokerId)
                && !input.image().nodes().isOnline(brokerId, partition.directoryOf(brokerId));
    }

    private ErrorCode assign(Assignment assignment, DecisionInput input, PartitionUpdates updates) {
        TopicImage topic = input.image().topics().topic(assignment.topicId());
        if (topic == null) {
            return ErrorCode.UNKNOWN_TOPIC_ID;
        }
        PartitionRegistration partition = topic.partition(assignment.partitionId());
        if (partition == null) {
            return ErrorCode.UNKNOWN_TOPIC_OR_PARTITION;
        }
        if (!partition.replicas().contains(brokerId)) {
            return ErrorCode.NOT_LEADER_OR_FOLLOWER;
        }
        if (assignment.partitionEpoch() != Assignment.ANY_EPOCH
                && assignment.partitionEpoch() != partition.partitionEpoch()) {
            return ErrorCode.INVALID_UPDATE_VERSION;
        }
        if (!assignment.successors().isEmpty()
                && !hasSuccessor(partition, assignment, input.image().nodes())) {
            return ErrorCode.ELIGIBLE_LEADERS_NOT_AVAILABLE;
        }
        if (partition.replicas().size() > 1 && input.sessions().hasFailed(brokerId, partition.directoryOf(brokerId))) {
            // A replica stays in a failed folder until its broker restarts. So this is a delayed copy of an earlier
            // report. Taken as news, it would mean an empty log, and a replica that lacks records could be elected.
            // A single node may report a move only after the failure, and has no other replica to elect.
            return ErrorCode.NONE;
        }
        move(topic, assignment, input.image().nodes(), updates);
        return ErrorCode.NONE;
    }

    private boolean hasSuccessor(PartitionRegistration partition, Assignment assignment, NodesImage nodes) {
        return partition.leader() == brokerId
                && !partition
                        .isr()
                        .without(brokerId)
                        .filter(assignment::allows)
                        .filter(id -> nodes.isActive(id) && nodes.isOnline(id, partition.directoryOf(id)))
                        .isEmpty();
    }

    private void move(TopicImage topic, Assignment assignment, NodesImage nodes, PartitionUpdates updates) {
        int id = assignment.partitionId();
        PartitionRegistration partition = topic.partition(id);
        PartitionChange.Target moved = PartitionChange.Target.of(partition)
                .in(replica -> replica == brokerId ? assignment.directory() : partition.directoryOf(replica));
        PartitionChange.Target outOfSync = moved.with(partition.isr().without(brokerId));
        Uuid former = partition.directoryOf(brokerId);
        // A replica from LOST has its log. One from a folder that is gone has probably begun again with an empty log.
        boolean wasLost = former.equals(DirectoryIds.LOST);
        if (!nodes.isOnline(brokerId, assignment.directory())) {
            // A log is cut for its repair only when no clean election can choose it.
            boolean needsRepair = nodes.broker(brokerId).verifiesLogs()
                    && assignment.directory().equals(DirectoryIds.LOST)
                    && !outOfSync.isr().isEmpty()
                    && moved.replicas().waitsOnlyFor(brokerId, partition.isr());
            ReplicaList doubted = needsRepair ? ReplicaList.of(brokerId) : ReplicaList.EMPTY;
            updates.alter(topic, id, outOfSync, doubted, assignment::allows);
        } else if (nodes.isOnline(brokerId, former)
                || (wasLost && nodes.broker(brokerId).heals())) {
            // A broker that heals tells of lost records when it registers.
            updates.alter(topic, id, moved);
        } else if (Ballot.isPossible(partition, nodes)) {
            updates.alter(topic, id, outOfSync, ReplicaList.of(brokerId));
        } else if (wasLost || heirs(partition, nodes).isEmpty()) {
            updates.alter(topic, id, outOfSync.isr().isEmpty() ? moved : outOfSync, ReplicaList.of(brokerId));
        } else {
            updates.passOver(topic, id, outOfSync, brokerId, heirs(partition, nodes));
        }
    }

    /** The other replicas that have the most records, as far as the metadata tells. */
    private ReplicaList heirs(PartitionRegistration partition, NodesImage nodes) {
        ReplicaList registered = partition.replicas().filter(id -> nodes.broker(id) != null);
        // A failed log in the first place would make the others wait for its repair.
        ReplicaList others = registered
                .filter(id -> !partition.directoryOf(id).equals(DirectoryIds.LOST))
                .union(registered);
        return Stream.of(
                        partition.lastKnownElr(),
                        partition.isr().union(partition.elr()),
                        others.filter(id -> !partition.addingReplicas().contains(id)),
                        others.filter(id -> !partition.isOnlyTarget(id) || nodes.isActive(id)))
                .map(group -> group.without(brokerId))
                .filter(group -> !group.isEmpty())
                .findFirst()
                .orElse(ReplicaList.EMPTY);
    }
}
