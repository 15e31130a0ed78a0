package io.ottla.controller.decide;

import io.ottla.controller.image.ClusterImage;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rules for topic names, with Kafka's messages. */
public final class TopicNames {
    public static final int LENGTH_MAX = 249;

    /**
     * The name of the controller's own log. No topic may have this name, since both would use the same folder.
     */
    public static final String METADATA_LOG = "__cluster_metadata";

    /** The topics in which coordinators store their state. */
    public static final List<String> INTERNAL =
            List.of("__consumer_offsets", "__transaction_state", "__share_group_state");

    /** The names that brokers need for their own logs, also before these exist. */
    static final List<String> RESERVED = Stream.concat(Stream.of(METADATA_LOG, SchemasTopic.NAME), INTERNAL.stream())
            .toList();

    private TopicNames() {}

    /** True for the topics in which coordinators store their state. */
    public static boolean isInternal(String name) {
        return INTERNAL.contains(name);
    }

    /** True for the internal topics, and for the one in which Kafka lists remote segments. */
    public static boolean isKeptByBrokers(String name) {
        return isInternal(name) || name.equals("__remote_log_metadata");
    }

    /** Checks the characters and length of {@code name}; empty when it is valid. */
    public static Optional<ApiError> validate(String name) {
        return problem(name)
                .map(problem -> new ApiError(ErrorCode.INVALID_TOPIC_EXCEPTION, "Topic name is invalid: " + problem));
    }

    /** Checks if a topic {@code name} can be created; empty when it can. */
    static Optional<ApiError> validateNew(String name, ClusterImage image) {
        if (name.equals(METADATA_LOG)) {
            return Optional.of(new ApiError(
                    ErrorCode.INVALID_REQUEST, "Creation of internal topic " + METADATA_LOG + " is prohibited."));
        }
        if (image.topics().topic(name) != null) {
            return Optional.of(new ApiError(ErrorCode.TOPIC_ALREADY_EXISTS, "Topic '" + name + "' already exists."));
        }
        for (String other : image.topics().collidingWith(name)) {
            return Optional.of(new ApiError(
                    ErrorCode.INVALID_TOPIC_EXCEPTION, "Topic '" + name + "' collides with existing topic: " + other));
        }
        return validate(name);
    }

    private static Optional<String> problem(String name) {
        if (name.isEmpty()) {
            return Optional.of("the empty string is not allowed");
        }
        if (name.equals(".") || name.equals("..")) {
            return Optional.of("'" + name + "' is not allowed");
        }
        if (name.length() > LENGTH_MAX) {
            return Optional.of("the length of '" + name + "' is longer than the max allowed length " + LENGTH_MAX);
        }
        if (!name.chars().allMatch(TopicNames::isLegal)) {
            return Optional.of(
                    "'" + name + "' contains one or more characters other than ASCII alphanumerics, '.', '_' and '-'");
        }
        return Optional.empty();
    }

    private static boolean isLegal(int character) {
        return (character >= 'a' && character <= 'z')
                || (character >= 'A' && character <= 'Z')
                || (character >= '0' && character <= '9')
                || character == '.'
                || character == '_'
                || character == '-';
    }
}
