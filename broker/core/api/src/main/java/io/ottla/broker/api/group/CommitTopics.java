package io.ottla.broker.api.group;

import io.ottla.broker.api.group.CommitAnswer.Topic;
import io.ottla.controller.image.TopicImage;
import io.ottla.controller.image.TopicsImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;

/** Looks up the topics of a request that commits offsets: by their ids or their names, as its version demands. */
record CommitTopics(TopicsImage image, boolean byId) {

    /** The name by which the client's rights are checked; null for an unknown id. */
    String nameOf(String name, Uuid id) {
        if (!byId) {
            return name;
        }
        TopicImage found = image.topic(id);
        return found == null ? null : found.name();
    }

    /**
     * Returns a {@code copy} of the topic with its existing partitions, or empty if none exists. Adds an error to
     * {@code answer} for each missing partition.
     */
    <Q, T> Optional<T> existing(
            Topic topic,
            List<Q> partitions,
            ToIntFunction<Q> index,
            CommitAnswer<?> answer,
            BiFunction<TopicImage, List<Q>, T> copy) {
        TopicImage found = byId ? image.topic(topic.id()) : image.topic(topic.name());
        if (found == null) {
            answer.fail(
                    topic, partitions, index, byId ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
            return Optional.empty();
        }
        List<Q> existing = answer.existing(found, partitions, index);
        return existing.isEmpty() ? Optional.empty() : Optional.of(copy.apply(found, existing));
    }
}
