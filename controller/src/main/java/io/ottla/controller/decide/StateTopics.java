package io.ottla.controller.decide;

import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rules that keep the state in the coordinators' topics from requests that were meant for ordinary topics, as by a
 * script for all topics. Kafka accepts these requests, and loses offsets or transactions without an error.
 */
public final class StateTopics {
    private static final String SHARE_STATES = "__share_group_state";
    private static final String POLICY = "cleanup.policy";
    private static final String RETENTION_MS = "retention.ms";
    private static final String RETENTION_BYTES = "retention.bytes";
    private static final String NO_LIMIT = "-1";

    private StateTopics() {}

    /**
     * The settings by which a broker treats one of these topics. It may have been created by hand, or been changed
     * through a controller without these rules.
     */
    public static Map<String, String> inForce(String topic, Map<String, String> stored) {
        Map<String, String> configs = new HashMap<>(stored);
        configs.put(RETENTION_MS, NO_LIMIT);
        configs.put(RETENTION_BYTES, NO_LIMIT);
        configs.remove(OttlaConfigKeys.DELIVERY_DELAY_MS);
        if (topic.equals(SHARE_STATES)) {
            configs.put(POLICY, "delete");
        } else if (!stored.getOrDefault(POLICY, "delete").isBlank()) {
            configs.put(POLICY, "compact");
        }
        return configs;
    }

    static Optional<ApiError> refusalOfGrowth(String topic) {
        return TopicNames.isInternal(topic)
                ? refusal(topic + " cannot get more partitions: a group or transaction finds its state by the number"
                        + " of partitions, and most would lose it.")
                : Optional.empty();
    }

    /** Refuses a change that brings a new danger. One that leaves an earlier danger as it is may pass. */
    static Optional<ApiError> refusalOfChange(
            ConfigResource resource, Map<String, String> before, Map<String, String> after) {
        String topic = resource.name();
        if (resource.type() != ConfigResource.Type.TOPIC || !TopicNames.isInternal(topic)) {
            return Optional.empty();
        }
        return needsOf(topic).stream()
                .filter(need -> need.isMetBy(before) && !need.isMetBy(after))
                .findFirst()
                .flatMap(
                        need -> refusal(
                                topic + " needs " + need.key + "=" + need.value
                                        + ", or its coordinators would lose state. A request that replaces all settings must keep it."));
    }

    /** @param isImplied true if a topic without the key meets the need */
    private record Need(String key, String value, boolean isImplied) {
        boolean isMetBy(Map<String, String> configs) {
            String given = configs.get(key);
            return given == null ? isImplied : given.strip().equals(value);
        }
    }

    private static List<Need> needsOf(String topic) {
        Need noDelay = new Need(OttlaConfigKeys.DELIVERY_DELAY_MS, "0", true);
        return topic.equals(SHARE_STATES)
                ? List.of(
                        new Need(POLICY, "delete", true),
                        new Need(RETENTION_MS, NO_LIMIT, false),
                        new Need(RETENTION_BYTES, NO_LIMIT, true),
                        noDelay)
                : List.of(new Need(POLICY, "compact", false), noDelay);
    }

    private static Optional<ApiError> refusal(String message) {
        return Optional.of(new ApiError(ErrorCode.POLICY_VIOLATION, message));
    }
}
