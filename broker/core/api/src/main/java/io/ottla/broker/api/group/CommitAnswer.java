package io.ottla.broker.api.group;

import io.ottla.controller.image.TopicImage;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.Uuid;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.ToIntFunction;

/**
 * The answer to a request that commits offsets. Partitions that do not exist get their error here. The group's
 * coordinator decides about the other partitions. Clients expect each topic once, even if the request repeats it.
 * Belongs to one request, and is used by one thread at a time.
 *
 * @param <P> a partition of the response
 */
final class CommitAnswer<P> {
    private final Map<Topic, List<P>> topics = new LinkedHashMap<>();
    private final Shape<P> shape;

    /** A topic as the response names it. Its name or its id may be missing, as in the request. */
    record Topic(String name, Uuid id) {}

    /** Builds a partition of the response. */
    @FunctionalInterface
    interface Shape<P> {
        P partition(int index, short errorCode);
    }

    CommitAnswer(Shape<P> shape) {
        this.shape = shape;
    }

    /** Adds partitions that are answered already. */
    void add(Topic topic, List<P> answered) {
        topics.computeIfAbsent(topic, any -> new ArrayList<>()).addAll(answered);
    }

    /**
     * Adds the same error for all {@code partitions}.
     *
     * @param index returns the number of a partition
     */
    <Q> void fail(Topic topic, List<Q> partitions, ToIntFunction<Q> index, ErrorCode error) {
        List<P> answered = topics.computeIfAbsent(topic, any -> new ArrayList<>());
        for (Q partition : partitions) {
            answered.add(shape.partition(index.applyAsInt(partition), error.code()));
        }
    }

    /** Returns the partitions that exist, and adds an error for each of the others. */
    <Q> List<Q> existing(TopicImage topic, List<Q> partitions, ToIntFunction<Q> index) {
        List<Q> existing = new ArrayList<>();
        List<Q> missing = new ArrayList<>();
        for (Q partition : partitions) {
            (topic.partition(index.applyAsInt(partition)) == null ? missing : existing).add(partition);
        }
        if (!missing.isEmpty()) {
            fail(new Topic(topic.name(), topic.id()), missing, index, ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        }
        return existing;
    }

    /** The topics of the response, in the order in which they were added; {@code build} creates each. */
    <T> List<T> topics(BiFunction<Topic, List<P>, T> build) {
        List<T> answered = new ArrayList<>(topics.size());
        topics.forEach((topic, partitions) -> answered.add(build.apply(topic, partitions)));
        return answered;
    }
}
