package io.ottla.broker.coordinator.group.streams.topology;

import io.ottla.broker.coordinator.group.part.Refusal;
import io.ottla.broker.data.partition.InternalTopics;
import io.ottla.controller.decide.TopicNames;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest.Subtopology;
import io.ottla.wire.message.StreamsGroupHeartbeatRequest.TopicInfo;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the topology that a joining member sends, as far as that needs no knowledge of the cluster. */
public final class TopologyRules {
    /** The id of a subtopology is compared and hashed for each of its tasks. Kafka Streams uses small numbers. */
    public static final int ID_LENGTH_MAX = 100;

    // These limits bound the time for which one topology can occupy its coordinator.
    private static final int SUBTOPOLOGIES_MAX = 2_000;
    private static final int TOPICS_MAX = 20_000;

    private TopologyRules() {}

    /** Each mention of a topic in the topology. */
    public static Stream<String> topicsOf(StreamsGroupHeartbeatRequest.Topology topology) {
        return topology.subtopologies().stream()
                .flatMap(each -> Stream.concat(
                        Stream.concat(each.sourceTopics().stream(), each.repartitionSinkTopics().stream()),
                        Stream.concat(each.repartitionSourceTopics().stream(), each.stateChangelogTopics().stream())
                                .map(TopicInfo::name)));
    }

    /** Returns the reason to refuse the name of a topic; empty if there is none. */
    public static Optional<Refusal> checkNames(StreamsGroupHeartbeatRequest.Topology topology) {
        return topicsOf(topology)
                .map(TopologyRules::checkName)
                .flatMap(Optional::stream)
                .findFirst();
    }

    /** Returns any other reason to refuse the topology; empty if there is none. */
    public static Optional<Refusal> check(StreamsGroupHeartbeatRequest.Topology topology) {
        List<Subtopology> all = topology.subtopologies();
        if (all.stream().anyMatch(each -> !each.sourceTopicRegex().isEmpty())) {
            return Optional.of(
                    new Refusal(
                            ErrorCode.INVALID_REQUEST,
                            "Streams groups cannot find source topics by a regular expression. Name the topics, or use group.protocol=classic."));
        }
        if (all.size() > SUBTOPOLOGIES_MAX || topicsOf(topology).count() > TOPICS_MAX) {
            return invalid("A topology may have " + SUBTOPOLOGIES_MAX + " subtopologies and " + TOPICS_MAX
                    + " topics at most. Split the application.");
        }
        if (topology.epoch() < 0) {
            return invalid("The topology's epoch must be 0 or more.");
        }
        if (all.stream().map(Subtopology::subtopologyId).distinct().count() < all.size()) {
            return invalid("Each subtopology needs an id of its own.");
        }
        return all.stream()
                .map(TopologyRules::checkSubtopology)
                .flatMap(Optional::stream)
                .findFirst();
    }

    private static Optional<Refusal> checkName(String topic) {
        return InternalTopics.contains(topic)
                ? invalid("The topic " + topic + " belongs to the brokers. Remove it from the topology.")
                : TopicNames.validate(topic).flatMap(error -> invalid(error.message()));
    }

    private static Optional<Refusal> checkSubtopology(Subtopology subtopology) {
        if (subtopology.subtopologyId().length() > ID_LENGTH_MAX) {
            return invalid("The id of a subtopology may have " + ID_LENGTH_MAX + " characters at most.");
        }
        for (TopicInfo topic : subtopology.stateChangelogTopics()) {
            if (topic.partitions() != 0) {
                return invalid("The changelog topic " + topic.name()
                        + " gets a partition for each task. Set its number of partitions to 0.");
            }
        }
        for (TopicInfo topic : subtopology.repartitionSourceTopics()) {
            if (topic.partitions() < 0) {
                return invalid("The number of partitions of " + topic.name() + " must be 0 or more.");
            }
        }
        boolean indexesFit = subtopology.copartitionGroups().stream()
                .allMatch(group -> pointInto(group.sourceTopics(), subtopology.sourceTopics())
                        && pointInto(group.repartitionSourceTopics(), subtopology.repartitionSourceTopics()));
        return indexesFit
                ? Optional.empty()
                : invalid("A copartition group may point only to the topics that its subtopology reads.");
    }

    private static boolean pointInto(List<Short> indexes, List<?> topics) {
        return indexes.stream().allMatch(index -> index >= 0 && index < topics.size());
    }

    private static Optional<Refusal> invalid(String message) {
        return Optional.of(new Refusal(ErrorCode.STREAMS_INVALID_TOPOLOGY, message));
    }
}
