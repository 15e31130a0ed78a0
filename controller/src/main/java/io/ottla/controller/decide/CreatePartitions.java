package io.ottla.controller.decide;

import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.MetadataVersion;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.placement.PlacementException;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.controller.team.TeamLedger;
import io.ottla.storage.remote.Era;
import io.ottla.wire.api.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Controller command: adds partitions to topics. Each topic succeeds or fails by itself, and all successful changes
 * become visible at once.
 *
 * @param topics one entry for each topic
 * @param validateOnly checks the request and writes nothing
 * @param followsSource true if mirrors grow because their sources have. Only this may change a read-only mirror
 */
public record CreatePartitions(List<Growth> topics, boolean validateOnly, boolean followsSource)
        implements Mutation<List<CreatePartitions.Outcome>> {

    /**
     * The partitions to add to one topic.
     *
     * @param count the total number of partitions afterwards
     * @param assignments the brokers of each new partition; empty to let the controller place them
     */
    public record Growth(String topic, int count, Optional<List<List<Integer>>> assignments) {}

    /** @param error empty when the partitions were added */
    public record Outcome(String topic, Optional<ApiError> error) {}

    public CreatePartitions {
        topics = List.copyOf(topics);
    }

    public CreatePartitions(List<Growth> topics, boolean validateOnly) {
        this(topics, validateOnly, false);
    }

    /** The reply holds the outcomes in the order of the topics. */
    @Override
    public Decision<List<Outcome>> decide(DecisionInput input, Allowance allowance) {
        if (topics.stream().mapToLong(growth -> newPartitions(growth, input)).sum() > Decision.ATOMIC_RECORDS_MAX) {
            return new Decision.Rejected<>(Decision.TOO_MANY_RECORDS);
        }
        List<VersionedRecord> records = new ArrayList<>();
        List<Outcome> outcomes = new ArrayList<>();
        TeamLedger teams = new TeamLedger(input);
        for (Growth growth : topics) {
            outcomes.add(new Outcome(growth.topic(), grow(growth, input, teams, allowance, records)));
        }
        return Decision.ifRoom(records, outcomes, validateOnly, input);
    }

    private static long newPartitions(Growth growth, DecisionInput input) {
        TopicImage topic = input.image().topics().topic(growth.topic());
        return topic == null
                ? 0
                : Math.max(0, (long) growth.count() - topic.partitions().size());
    }

    private Optional<ApiError> grow(
            Growth growth, DecisionInput input, TeamLedger teams, Allowance allowance, List<VersionedRecord> records) {
        TopicImage topic = input.image().topics().topic(growth.topic());
        if (topic == null) {
            return Optional.of(new ApiError(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION, null));
        }
        Map<String, String> configs = input.image().configs().ofTopic(topic.name());
        boolean isMirror = configs.containsKey(OttlaConfigKeys.MIRROR_SOURCE);
        Optional<ApiError> error = isMirror || followsSource
                ? MirrorChanges.refusalOfGrowth(configs, followsSource).or(() -> checkCount(growth, topic))
                : checkCount(growth, topic);
        error = followsSource
                ? error
                : error.or(() -> SchemasTopic.refusalOfGrowth(topic))
                        .or(() -> StateTopics.refusalOfGrowth(topic.name()));
        if (error.isPresent()) {
            return error;
        }
        TopicLayout layout = growth.assignments().isPresent()
                ? assigned(growth.assignments().get(), topic, input)
                : placed(growth.count(), topic, input);
        return switch (layout) {
            case TopicLayout.Refused refused -> Optional.of(refused.error());
            case TopicLayout.Planned planned -> {
                Optional<ApiError> refusal = teams.admitPartitions(topic.name(), configs, planned.partitions());
                if (refusal.isPresent()) {
                    yield refusal;
                }
                if (!allowance.take(planned.partitions().size())) {
                    yield Optional.of(THROTTLED);
                }
                MetadataVersion version = input.version();
                int id = topic.partitions().size();
                int leaderEpoch = isMirror ? Era.startOf(topic.partition(0).leaderEpoch()) : 0;
                for (PartitionRegistration partition : planned.partitions()) {
                    records.add(new VersionedRecord(
                            partition.toRecord(topic.id(), id, version).leaderEpoch(leaderEpoch),
                            version.partitionRecordVersion()));
                    id++;
                }
                yield Optional.empty();
            }
        };
    }

    private static Optional<ApiError> checkCount(Growth growth, TopicImage topic) {
        int current = topic.partitions().size();
        if (growth.count() == current) {
            return error(ErrorCode.INVALID_PARTITIONS, "Topic already has " + current + " partition(s).");
        }
        if (growth.count() < current) {
            return error(
                    ErrorCode.INVALID_PARTITIONS,
                    "The topic " + growth.topic() + " currently has " + current + " partition(s); " + growth.count()
                            + " would not be an increase.");
        }
        int additional = growth.count() - current;
        if (growth.assignments().isPresent() && growth.assignments().get().size() != additional) {
            return error(
                    ErrorCode.INVALID_REPLICA_ASSIGNMENT,
                    "Attempted to add " + additional + " additional partition(s), but only "
                            + growth.assignments().get().size() + " assignment(s) were specified.");
        }
        return Optional.empty();
    }

    private static TopicLayout assigned(List<List<Integer>> brokers, TopicImage topic, DecisionInput input) {
        List<CreateTopics.Assignment> assignments = new ArrayList<>();
        for (List<Integer> replicas : brokers) {
            assignments.add(new CreateTopics.Assignment(topic.partitions().size() + assignments.size(), replicas));
        }
        return TopicLayout.chosen(assignments, OptionalInt.of(replicationFactor(topic)), input);
    }

    private static TopicLayout placed(int count, TopicImage topic, DecisionInput input) {
        int additional = count - topic.partitions().size();
        try {
            return TopicLayout.place(additional, replicationFactor(topic), input);
        } catch (PlacementException e) {
            return new TopicLayout.Refused(new ApiError(ErrorCode.INVALID_REPLICATION_FACTOR, e.getMessage()));
        }
    }

    private static int replicationFactor(TopicImage topic) {
        return topic.partition(0).replicas().size();
    }

    private static Optional<ApiError> error(ErrorCode code, String message) {
        return Optional.of(new ApiError(code, message));
    }
}
