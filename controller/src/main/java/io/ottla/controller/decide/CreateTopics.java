package io.ottla.controller.decide;

import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.controller.team.TeamLedger;
import io.ottla.storage.budget.Sender;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Controller command: creates topics. Each topic of an accepted request succeeds or fails by itself, and all successful
 * ones become visible at once.
 *
 * @param topics with different names
 * @param validateOnly checks the request and writes nothing
 * @param sentBy the client in whose place a broker creates the topics. A controller on another node does not learn it
 */
public record CreateTopics(List<NewTopic> topics, boolean validateOnly, Optional<Sender.Source> sentBy)
        implements Mutation<List<CreateTopics.Outcome>> {
    /**
     * The highest number of partitions that one request may ask for. A request for more is refused as a whole, before
     * any of its topics is checked.
     */
    public static final int PARTITIONS_MAX = 10_000;

    /** An internal topic with more partitions needs room in the budget like any other, since a client may ask for it. */
    private static final int INTERNAL_PARTITIONS_MAX = 1_000;

    /** Stands for the default number of partitions or replicas. */
    public static final int DEFAULT = -1;

    public CreateTopics(List<NewTopic> topics, boolean validateOnly) {
        this(topics, validateOnly, Optional.empty());
    }

    /**
     * A topic to create.
     *
     * @param partitions the number of partitions, or {@link #DEFAULT}; must be {@link #DEFAULT} with {@code
     *     assignments}
     * @param replicationFactor the replicas of each partition, or {@link #DEFAULT}; must be {@link #DEFAULT} with
     *     {@code assignments}
     * @param assignments the brokers of each partition; empty to let the controller place them
     * @param configs the topic's configurations; if a value is null, the topic is not created
     */
    public record NewTopic(
            String name,
            int partitions,
            short replicationFactor,
            List<Assignment> assignments,
            Map<String, String> configs) {
        public NewTopic {
            assignments = List.copyOf(assignments);
            configs = Collections.unmodifiableMap(new LinkedHashMap<>(configs));
        }
    }

    /** The brokers of one partition, the preferred leader first. */
    public record Assignment(int partitionId, List<Integer> brokers) {
        public Assignment {
            brokers = List.copyOf(brokers);
        }
    }

    /** The result for one topic. */
    public sealed interface Outcome {
        String name();
    }

    /** The topic was created, or would have been without {@code validateOnly}. */
    public record Created(String name, Uuid id, int partitions, short replicationFactor, Map<String, String> configs)
            implements Outcome {}

    public record Failed(String name, ApiError error) implements Outcome {}

    public CreateTopics {
        topics = List.copyOf(topics);
    }

    /** The reply holds the outcomes in the order of the topics. */
    @Override
    public Decision<List<Outcome>> decide(DecisionInput input, Allowance allowance) {
        if (partitionsAskedFor(input) > PARTITIONS_MAX) {
            return Decision.reject(ErrorCode.POLICY_VIOLATION, "Excessively large number of partitions per request.");
        }
        List<VersionedRecord> records = new ArrayList<>();
        List<Outcome> outcomes = new ArrayList<>();
        Taken taken = new Taken(input);
        for (NewTopic topic : topics) {
            outcomes.add(create(topic, Optional.empty(), taken, input, allowance, records));
        }
        Decision<List<Outcome>> decision = isOfCoordinators(input)
                ? Decision.atomic(validateOnly ? List.of() : records, outcomes)
                : Decision.ifRoom(records, outcomes, validateOnly, input);
        List<Uuid> young = lackingBrokers(outcomes, input);
        return decision instanceof Decision.Accepted<List<Outcome>> accepted && !young.isEmpty()
                ? new Decision.Accepted<>(
                        accepted.records(),
                        true,
                        outcomes,
                        List.of(new SessionChange.LackingBrokers(young)),
                        Optional.empty())
                : decision;
    }

    /** The new topics that would have got more replicas with more brokers. Brokers count for their own topics themselves. */
    private List<Uuid> lackingBrokers(List<Outcome> outcomes, DecisionInput input) {
        List<Uuid> ids = new ArrayList<>();
        if (validateOnly || input.rules().defaultReplicationFactor().isPresent()) {
            return ids;
        }
        int brokers =
                ExpectedBrokers.replicas(input.image().nodes(), input.voters().ids());
        for (int index = 0; index < topics.size() && brokers < ExpectedBrokers.REPLICAS_MAX; index++) {
            NewTopic asked = topics.get(index);
            boolean isOfBrokers =
                    TopicNames.isInternal(asked.name()) || asked.name().equals(SchemasTopic.NAME);
            boolean followsBrokers =
                    asked.replicationFactor() == DEFAULT || (isOfBrokers && asked.replicationFactor() == brokers);
            if (followsBrokers && asked.assignments().isEmpty() && outcomes.get(index) instanceof Created created) {
                ids.add(created.id());
            }
        }
        return ids;
    }

    /** True for the request with which a broker creates a topic of its coordinators. No group can work without it. */
    private boolean isOfCoordinators(DecisionInput input) {
        return topics.size() == 1
                && TopicNames.isInternal(topics.getFirst().name())
                && partitionsAskedFor(input) <= INTERNAL_PARTITIONS_MAX;
    }

    private long partitionsAskedFor(DecisionInput input) {
        long total = 0;
        for (NewTopic topic : topics) {
            if (!topic.assignments().isEmpty()) {
                total += topic.assignments().size();
            } else if (topic.partitions() == DEFAULT) {
                total += input.rules().defaultPartitions();
            } else {
                total += Math.max(0, topic.partitions());
            }
        }
        return total;
    }

    private static Optional<ApiError> refusalAsMirror(NewTopic topic, Optional<RestoreTopic.Origin> origin) {
        return ConfigChange.hasKeysOfMirrors(ConfigResource.topic(topic.name()), topic.configs())
                ? MirrorChanges.refusalOfNew(topic, origin)
                : Optional.empty();
    }

    /** The names, and the parts of teams' limits, that the cluster's topics and a command's earlier topics have taken. */
    record Taken(NamesWithoutCase names, TeamLedger teams) {
        Taken(DecisionInput input) {
            this(new NamesWithoutCase(input.image()), new TeamLedger(input));
        }
    }

    /** Adds the records of one topic. It has an origin if it is restored, or is a mirror. */
    static Outcome create(
            NewTopic topic,
            Optional<RestoreTopic.Origin> origin,
            Taken taken,
            DecisionInput input,
            Allowance allowance,
            List<VersionedRecord> records) {
        Optional<ApiError> badName = TopicNames.validateNew(topic.name(), input.image())
                .or(() -> taken.names().refusalOf(topic.name()));
        if (badName.isPresent()) {
            return new Failed(topic.name(), badName.get());
        }
        List<String> nullConfigs = topic.configs().entrySet().stream()
                .filter(config -> config.getValue() == null)
                .map(Map.Entry::getKey)
                .toList();
        if (!nullConfigs.isEmpty()) {
            return new Failed(
                    topic.name(),
                    new ApiError(
                            ErrorCode.INVALID_CONFIG,
                            "Null value not supported for topic configs: " + String.join(",", nullConfigs)));
        }
        ConfigChange configs = ConfigChange.ofNewTopic(ConfigResource.topic(topic.name()), topic.configs(), input);
        Optional<ApiError> badConfigs = configs.error().or(() -> refusalAsMirror(topic, origin));
        if (badConfigs.isPresent()) {
            return new Failed(topic.name(), badConfigs.get());
        }
        return switch (origin.isPresent() ? TopicLayout.ofRestored(topic, input) : TopicLayout.of(topic, input)) {
            case TopicLayout.Refused refused -> new Failed(topic.name(), refused.error());
            case TopicLayout.Planned planned -> {
                short replicas = (short) planned.partitions().get(0).replicas().size();
                Optional<ApiError> refusal = input.policy()
                        .refusal(new Policy.Creation(topic, planned.partitions().size(), replicas))
                        .or(() -> taken.teams().admitPartitions(topic.name(), topic.configs(), planned.partitions()));
                if (refusal.isPresent()) {
                    yield new Failed(topic.name(), refusal.get());
                }
                if (!allowance.take(planned.partitions().size())) {
                    yield new Failed(topic.name(), THROTTLED);
                }
                Uuid id = origin.isPresent() ? origin.get().id() : Ids.random(input.random());
                int leaderEpoch = origin.isPresent()
                        ? origin.get().leaderEpoch()
                        : SchemasTopic.begin(topic.name(), input.image(), records);
                records.addAll(planned.records(topic.name(), id, leaderEpoch, configs.records(), input));
                taken.names().take(topic.name());
                yield new Created(topic.name(), id, planned.partitions().size(), replicas, topic.configs());
            }
        };
    }
}
