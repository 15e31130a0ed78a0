package io.ottla.controller.decide;

import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.record.metadata.RemoveTopicRecord;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Controller command: deletes topics by name or id. Some topics can fail while others are deleted. Readers of the
 * metadata see all deletions of a command together.
 *
 * @param topics each name and each id at most once
 */
public record DeleteTopics(List<Target> topics) implements Mutation<List<DeleteTopics.Outcome>> {

    /** A topic, given by name or by id. */
    public sealed interface Target {}

    public record ByName(String name) implements Target {}

    public record ById(Uuid id) implements Target {}

    /**
     * The result for one topic.
     *
     * @param name empty when it is not known
     * @param id {@link Uuid#ZERO} when it is not known
     * @param error empty when the topic was deleted
     */
    public record Outcome(Optional<String> name, Uuid id, Optional<ApiError> error) {}

    public DeleteTopics {
        topics = List.copyOf(topics);
    }

    /** The reply holds the outcomes in the order of the targets. */
    @Override
    public Decision<List<Outcome>> decide(DecisionInput input, Allowance allowance) {
        List<VersionedRecord> records = new ArrayList<>();
        List<Outcome> outcomes = new ArrayList<>();
        Set<Uuid> deleted = new HashSet<>();
        for (Target target : topics) {
            TopicImage topic = find(target, input.image());
            if (topic == null) {
                outcomes.add(unknown(target));
            } else if (!deleted.add(topic.id())) {
                outcomes.add(new Outcome(
                        Optional.of(topic.name()),
                        topic.id(),
                        Optional.of(new ApiError(
                                ErrorCode.INVALID_REQUEST,
                                "The provided topic name maps to an ID that was already supplied."))));
            } else if (isProtected(topic, input.image())) {
                outcomes.add(new Outcome(Optional.of(topic.name()), topic.id(), Optional.of(refusalOf(topic))));
            } else if (!allowance.take(topic.partitions().size())) {
                outcomes.add(new Outcome(Optional.of(topic.name()), topic.id(), Optional.of(THROTTLED)));
            } else {
                records.add(new VersionedRecord(new RemoveTopicRecord().topicId(topic.id()), 0));
                records.addAll(SchemasTopic.noteDeletion(topic, input.image()));
                outcomes.add(new Outcome(Optional.of(topic.name()), topic.id(), Optional.empty()));
            }
        }
        return Decision.atomic(records, outcomes);
    }

    private static TopicImage find(Target target, ClusterImage image) {
        return switch (target) {
            case ByName byName -> image.topics().topic(byName.name());
            case ById byId -> image.topics().topic(byId.id());
        };
    }

    /** Without the setting, the coordinators' topics are protected as long as their state may be of use. */
    private boolean isProtected(TopicImage topic, ClusterImage image) {
        return protectionOf(topic, image)
                .orElseGet(() -> TopicNames.isInternal(topic.name()) && leavesOrdinaryTopics(image));
    }

    private static Optional<Boolean> protectionOf(TopicImage topic, ClusterImage image) {
        return Optional.ofNullable(image.configs().ofTopic(topic.name()).get(OttlaConfigKeys.DELETION_PROTECTION))
                .map(text -> Boolean.valueOf(text.strip()));
    }

    private boolean leavesOrdinaryTopics(ClusterImage image) {
        Set<Uuid> named = topics.stream()
                .map(target -> find(target, image))
                .filter(Objects::nonNull)
                .map(TopicImage::id)
                .collect(Collectors.toSet());
        return image.topics().all().stream()
                .filter(topic -> !TopicNames.isInternal(topic.name()))
                .anyMatch(topic -> protectionOf(topic, image).orElse(false) || !named.contains(topic.id()));
    }

    private static ApiError refusalOf(TopicImage topic) {
        String reason = TopicNames.isInternal(topic.name())
                ? " has the state of groups or transactions."
                : " is protected from deletion.";
        return new ApiError(
                ErrorCode.POLICY_VIOLATION,
                topic.name() + reason + " To delete it, first give it the setting "
                        + OttlaConfigKeys.DELETION_PROTECTION + "=false.");
    }

    private static Outcome unknown(Target target) {
        return switch (target) {
            case ByName byName ->
                new Outcome(
                        Optional.of(byName.name()),
                        Uuid.ZERO,
                        Optional.of(new ApiError(
                                ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                                "This server does not host this topic-partition.")));
            case ById byId ->
                new Outcome(
                        Optional.empty(),
                        byId.id(),
                        Optional.of(
                                new ApiError(ErrorCode.UNKNOWN_TOPIC_ID, "This server does not host this topic ID.")));
        };
    }
}
