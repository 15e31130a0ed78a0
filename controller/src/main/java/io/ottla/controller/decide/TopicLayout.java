package io.ottla.controller.decide;

import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import io.ottla.controller.placement.PlacementException;
import io.ottla.controller.placement.StripedPlacement;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.TopicRecord;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;

/** The planned partitions of a topic, or the reason why they cannot be created. Immutable. */
sealed interface TopicLayout {

    /** @param partitions in the order of their ids */
    record Planned(List<PartitionRegistration> partitions) implements TopicLayout {

        /** The records that create the topic: the topic itself, its configurations, its partitions. */
        List<VersionedRecord> records(
                String name, Uuid id, int leaderEpoch, List<VersionedRecord> configs, DecisionInput input) {
            MetadataVersion version = input.version();
            List<VersionedRecord> records = new ArrayList<>(1 + configs.size() + partitions.size());
            records.add(new VersionedRecord(new TopicRecord().name(name).topicId(id), 0));
            records.addAll(configs);
            for (int index = 0; index < partitions.size(); index++) {
                records.add(new VersionedRecord(
                        partitions.get(index).toRecord(id, index, version).leaderEpoch(leaderEpoch),
                        version.partitionRecordVersion()));
            }
            return records;
        }
    }

    record Refused(ApiError error) implements TopicLayout {}

    static TopicLayout of(CreateTopics.NewTopic topic, DecisionInput input) {
        return topic.assignments().isEmpty() ? placed(topic, input) : assigned(topic, input);
    }

    /**
     * Like {@link #of}, but assignments name the brokers whose bins have the records, the best copy first. Only that copy is
     * in sync. The others follow it.
     */
    static TopicLayout ofRestored(CreateTopics.NewTopic topic, DecisionInput input) {
        TopicLayout layout = of(topic, input);
        if (topic.assignments().isEmpty() || !(layout instanceof Planned planned)) {
            return layout;
        }
        List<PartitionRegistration> partitions = new ArrayList<>();
        for (PartitionRegistration each : planned.partitions()) {
            int best = each.replicas().get(0);
            if (each.leader() != best) {
                return refuse(ErrorCode.BROKER_NOT_AVAILABLE, "Broker " + best + " has the records, and is down.");
            }
            partitions.add(PartitionRegistration.created(each.replicas(), each.directories(), ReplicaList.of(best)));
        }
        return new Planned(partitions);
    }

    private static TopicLayout placed(CreateTopics.NewTopic topic, DecisionInput input) {
        if (topic.replicationFactor() < CreateTopics.DEFAULT || topic.replicationFactor() == 0) {
            return refuse(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "Replication factor must be larger than 0, or -1 to use the default value.");
        }
        if (topic.partitions() < CreateTopics.DEFAULT || topic.partitions() == 0) {
            return refuse(
                    ErrorCode.INVALID_PARTITIONS, "Number of partitions was set to an invalid non-positive value.");
        }
        int count = topic.partitions() == CreateTopics.DEFAULT ? input.rules().defaultPartitions() : topic.partitions();
        int replicationFactor = topic.replicationFactor() == CreateTopics.DEFAULT
                ? input.rules()
                        .defaultReplicationFactor()
                        .orElseGet(() -> ExpectedBrokers.replicas(
                                input.image().nodes(), input.voters().ids()))
                : topic.replicationFactor();
        try {
            return place(count, replicationFactor, input);
        } catch (PlacementException e) {
            return refuse(
                    ErrorCode.INVALID_REPLICATION_FACTOR,
                    "Unable to replicate the partition " + replicationFactor + " time(s): " + e.getMessage());
        }
    }

    private static TopicLayout assigned(CreateTopics.NewTopic topic, DecisionInput input) {
        if (topic.replicationFactor() != CreateTopics.DEFAULT) {
            return refuse(
                    ErrorCode.INVALID_REQUEST,
                    "A manual partition assignment was specified, but replication factor was not set to -1.");
        }
        if (topic.partitions() != CreateTopics.DEFAULT) {
            return refuse(
                    ErrorCode.INVALID_REQUEST,
                    "A manual partition assignment was specified, but numPartitions was not set to -1.");
        }
        Set<Integer> ids = new HashSet<>();
        for (CreateTopics.Assignment assignment : topic.assignments()) {
            if (!ids.add(assignment.partitionId())) {
                return refuse(
                        ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                        "Found multiple manual partition assignments for partition " + assignment.partitionId());
            }
        }
        TopicLayout layout = chosen(topic.assignments(), OptionalInt.empty(), input);
        boolean consecutive = Collections.min(ids) == 0 && Collections.max(ids) == ids.size() - 1;
        if (layout instanceof Planned && !consecutive) {
            return refuse(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "partitions should be a consecutive 0-based integer sequence");
        }
        return layout;
    }

    /** Plans {@code count} partitions on brokers that the placement chooses. */
    static TopicLayout place(int count, int replicationFactor, DecisionInput input) throws PlacementException {
        List<PartitionRegistration> partitions = new ArrayList<>(count);
        for (ReplicaList replicas : StripedPlacement.place(
                UsableBrokers.of(input, replicationFactor), count, replicationFactor, input.random())) {
            Optional<PartitionRegistration> partition =
                    NewPartitions.create(replicas, input.image().nodes());
            if (partition.isEmpty()) {
                return new Refused(NewPartitions.allFenced(replicationFactor));
            }
            partitions.add(partition.get());
        }
        return new Planned(partitions);
    }

    /**
     * Plans partitions on brokers that the client chose.
     *
     * @param assignments each partition at most once
     * @param replicationFactor the number of replicas of each existing partition; empty for a new topic
     */
    static TopicLayout chosen(
            List<CreateTopics.Assignment> assignments, OptionalInt replicationFactor, DecisionInput input) {
        TreeMap<Integer, PartitionRegistration> partitions = new TreeMap<>();
        OptionalInt required = replicationFactor;
        for (CreateTopics.Assignment assignment : assignments) {
            Optional<ApiError> error =
                    NewPartitions.validate(assignment.brokers(), ReplicaList.of(), required, input.image());
            if (error.isPresent()) {
                return new Refused(error.get());
            }
            required = OptionalInt.of(assignment.brokers().size());
            Optional<PartitionRegistration> partition = NewPartitions.create(
                    ReplicaList.from(assignment.brokers()), input.image().nodes());
            if (partition.isEmpty()) {
                return new Refused(NewPartitions.allChosenFenced(assignment.partitionId()));
            }
            partitions.put(assignment.partitionId(), partition.get());
        }
        return new Planned(new ArrayList<>(partitions.values()));
    }

    private static TopicLayout refuse(ErrorCode code, String message) {
        return new Refused(new ApiError(code, message));
    }
}
