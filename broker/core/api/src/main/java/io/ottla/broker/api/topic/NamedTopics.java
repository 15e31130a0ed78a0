package io.ottla.broker.api.topic;

import io.ottla.broker.api.DuplicateNames;
import io.ottla.broker.net.dispatch.Parted;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.ResourceKind;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.function.Function;

/**
 * The topics of a request that may name each topic only once. As in Kafka, a repeated name is refused as such, whatever
 * the client's rights and the request's timeout are.
 */
final class NamedTopics<T> {
    private final List<T> topics;
    private final Function<T, String> nameOf;
    private final DuplicateNames<String> names = new DuplicateNames<>();

    NamedTopics(List<T> topics, Function<T, String> nameOf) {
        this.topics = topics;
        this.nameOf = nameOf;
        topics.forEach(topic -> names.add(nameOf.apply(topic)));
    }

    /** The topics that are named once, in the order of the request. */
    List<T> valid() {
        return topics.stream().filter(topic -> !isRepeated(topic)).toList();
    }

    List<String> repeatedNames() {
        return names.repeated();
    }

    /** Divides the topics by the client's rights. Repeated topics count as allowed, since they are never {@link #valid}. */
    Parted<T> byRight(RequestContext context, Operation operation) {
        return Parted.of(
                topics,
                topic -> isRepeated(topic) || context.access().may(operation, ResourceKind.TOPIC, nameOf.apply(topic))
                        ? ErrorCode.NONE
                        : ErrorCode.TOPIC_AUTHORIZATION_FAILED);
    }

    private boolean isRepeated(T topic) {
        return names.isRepeated(nameOf.apply(topic));
    }
}
