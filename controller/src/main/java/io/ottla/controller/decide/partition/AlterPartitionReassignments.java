package io.ottla.controller.decide.partition;

import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.NewPartitions;
import io.ottla.controller.decide.PartitionChange;
import io.ottla.controller.decide.PartitionUpdates;
import io.ottla.controller.decide.Reassignment;
import io.ottla.controller.decide.RemovalGuard;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.team.TeamLedger;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Controller command: begins or cancels reassignments of partitions (KIP-455). Replicas are removed as the
 * {@link RemovalGuard} allows. Each partition succeeds or fails by itself.
 *
 * @param allowReplicationFactorChange lets a partition have more or fewer replicas than before
 */
public record AlterPartitionReassignments(List<Target> targets, boolean allowReplicationFactorChange)
        implements Command<List<Optional<ApiError>>> {

    /** @param replicas the brokers to hold the partition, the preferred leader first; empty to cancel a reassignment */
    public record Target(String topic, int partition, Optional<List<Integer>> replicas) {}

    public AlterPartitionReassignments {
        targets = List.copyOf(targets);
    }

    /** The reply has one entry for each target, in the same order: an error, or empty for success. */
    @Override
    public Decision<List<Optional<ApiError>>> decide(DecisionInput input) {
        PartitionUpdates updates = new PartitionUpdates(input);
        List<Optional<ApiError>> outcomes = new ArrayList<>();
        TeamLedger teams = new TeamLedger(input);
        targets.forEach(target -> outcomes.add(alter(target, input, teams, updates)));
        return targets.stream().allMatch(target -> repairs(target, input.image()))
                ? Decision.atomic(updates.records(), outcomes)
                : Decision.ifRoom(updates.records(), outcomes, false, input);
    }

    /** True if the target adds no more replicas than the partition has lost with brokers that are down. */
    private static boolean repairs(Target target, ClusterImage image) {
        PartitionRegistration partition = image.topics().partition(target.topic(), target.partition());
        if (partition == null || target.replicas().isEmpty()) {
            return true;
        }
        ReplicaList present = partition.replicas();
        int lost = present.size() - present.filter(image.nodes()::isActive).size();
        return target.replicas().get().stream()
                        .filter(id -> !present.contains(id))
                        .count()
                <= lost;
    }

    private Optional<ApiError> alter(Target target, DecisionInput input, TeamLedger teams, PartitionUpdates updates) {
        TopicImage topic = input.image().topics().topic(target.topic());
        if (topic == null) {
            return error(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, "Unable to find a topic named " + target.topic() + ".");
        }
        if (topic.partition(target.partition()) == null) {
            return error(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "Unable to find partition " + target.topic() + ":" + target.partition() + ".");
        }
        return target.replicas().isEmpty()
                ? cancel(topic, target.partition(), input, updates)
                : begin(topic, target, input, teams, updates);
    }

    private static Optional<ApiError> cancel(
            TopicImage topic, int partitionId, DecisionInput input, PartitionUpdates updates) {
        PartitionRegistration partition = topic.partition(partitionId);
        if (!partition.isReassigning()) {
            return error(ErrorCode.NO_REASSIGNMENT_IN_PROGRESS, "No partition reassignment is in progress.");
        }
        Reassignment before = Reassignment.of(partition).cancelled();
        ReplicaList isr = partition.isr().filter(before.replicas()::contains);
        if (isr.isEmpty() && !updates.allowsUnclean(topic)) {
            return error(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "Unable to revert partition assignment for " + topic.name() + ":" + partitionId
                            + " because it would require an unclean leader election.");
        }
        RemovalGuard guard = RemovalGuard.of(partition, input.image().nodes());
        if (partition.hasLeader() && !guard.verifying(before.replicas()).isEmpty()) {
            Reassignment back = guard.move().cancelledKeeping(partition.isr());
            updates.alter(
                    topic, partitionId, PartitionChange.Target.of(partition).with(back));
            return Optional.empty();
        }
        // If none of the former replicas is in sync, the first of them becomes the leader, and records are lost.
        ReplicaList left = isr.isEmpty() ? ReplicaList.of(before.replicas().get(0)) : isr;
        updates.alter(
                topic,
                partitionId,
                PartitionChange.Target.of(partition).with(left).with(before));
        return Optional.empty();
    }

    private Optional<ApiError> begin(
            TopicImage topic, Target target, DecisionInput input, TeamLedger teams, PartitionUpdates updates) {
        PartitionRegistration partition = topic.partition(target.partition());
        List<Integer> wanted = target.replicas().orElseThrow();
        Optional<ApiError> invalid =
                NewPartitions.validate(wanted, partition.replicas(), OptionalInt.empty(), input.image());
        if (invalid.isPresent()) {
            return invalid;
        }
        Reassignment present = Reassignment.of(partition);
        int current = present.finished().replicas().size();
        if (!allowReplicationFactorChange && wanted.size() != current) {
            return error(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "The replication factor is changed from " + current + " to " + wanted.size());
        }
        Reassignment next = present.begin(ReplicaList.from(wanted));
        Optional<ApiError> refusal = teams.admitMove(topic.name(), present, next);
        if (refusal.isPresent()) {
            return refusal;
        }
        updates.alter(
                topic,
                target.partition(),
                PartitionChange.Target.of(partition)
                        .with(next)
                        .in(id -> partition.replicas().contains(id)
                                ? partition.directoryOf(id)
                                : input.image().nodes().broker(id).defaultDirectory()));
        return Optional.empty();
    }

    private static Optional<ApiError> error(ErrorCode code, String message) {
        return Optional.of(new ApiError(code, message));
    }
}
