package io.ottla.controller.configdef;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks a group's whole configuration by the rules of Kafka. For example, values must be within the broker's limits,
 * and the session timeout must be longer than the heartbeat interval.
 */
public final class GroupConfigCheck {

    private static final List<Bound> BOUNDS = List.of(
            Bound.minAndMax("consumer.heartbeat.interval.ms"),
            Bound.minAndMax("consumer.session.timeout.ms"),
            Bound.minAndMax("consumer.assignment.interval.ms"),
            Bound.minAndMax("share.heartbeat.interval.ms"),
            Bound.minAndMax("share.session.timeout.ms"),
            Bound.minAndMax("share.record.lock.duration.ms"),
            Bound.minAndMax("share.delivery.count.limit"),
            Bound.minAndMax("share.partition.max.record.locks"),
            Bound.minAndMax("share.assignment.interval.ms"),
            Bound.minAndMax("streams.heartbeat.interval.ms"),
            Bound.minAndMax("streams.session.timeout.ms"),
            new Bound("streams.num.standby.replicas", null, "group.streams.max.standby.replicas"),
            Bound.minAndMax("streams.assignment.interval.ms"),
            new Bound("streams.task.offset.interval.ms", "group.streams.min.task.offset.interval.ms", null),
            new Bound("streams.num.warmup.replicas", null, "group.streams.max.warmup.replicas"));

    private static final String TAGS = "streams.rack.aware.assignment.tags";
    private static final String ASSIGNOR = "streams.assignor.name";
    private static final String DEAD_LETTERS = "errors.deadletterqueue.topic.name";

    private GroupConfigCheck() {}

    /**
     * Checks a whole configuration.
     *
     * @param after the group's configuration after the change
     * @param broker provides the limits, and the defaults for keys that the group leaves unset
     * @throws InvalidConfigException when the configuration is invalid, with Kafka's message
     */
    public static void check(Map<String, String> after, BrokerConfigs broker) {
        for (String name : after.keySet()) {
            if (ConfigDefinitions.group().find(name).isEmpty()) {
                throw new InvalidConfigException("Unknown group config name: " + name);
            }
        }
        checkTags(after.getOrDefault(TAGS, ""));
        ConfigDefinitions.group().parse(after);
        ConfigValues values = broker.groupValues(after);
        for (Bound bound : BOUNDS) {
            if (after.containsKey(bound.name)) {
                bound.check(values.intValue(bound.name), broker);
            }
        }
        checkAssignor(after.get(ASSIGNOR), broker);
        for (String kind : List.of("consumer", "share", "streams")) {
            checkSession(kind, after, values);
        }
        if (after.getOrDefault(DEAD_LETTERS, "").trim().startsWith("__")) {
            throw new InvalidConfigException(DEAD_LETTERS + ": DLQ topic name must not start with '__'");
        }
    }

    private static void checkTags(String tags) {
        if (repeatsATag(tags)) {
            throw new InvalidConfigException(TAGS + " must not contain duplicate tag keys.");
        }
    }

    static boolean repeatsATag(String tags) {
        List<String> names = List.of(tags.trim().split("\\s*,\\s*", -1));
        return new HashSet<>(names).size() < names.size();
    }

    private static void checkAssignor(String name, BrokerConfigs broker) {
        List<?> registered = (List<?>) broker.get("group.streams.assignors");
        if (name != null && !registered.contains(name.trim())) {
            throw new InvalidConfigException(ASSIGNOR + " '" + name.trim()
                    + "' is not a registered task assignor. Registered assignors are: " + registered + ".");
        }
    }

    /** The session timeout must be longer than the heartbeat interval. An unset key has the broker's value. */
    private static void checkSession(String kind, Map<String, String> after, ConfigValues values) {
        String session = kind + ".session.timeout.ms";
        String heartbeat = kind + ".heartbeat.interval.ms";
        boolean set = after.containsKey(session) || after.containsKey(heartbeat);
        if (set && values.intValue(session) <= values.intValue(heartbeat)) {
            throw new InvalidConfigException(session + " must be greater than " + heartbeat);
        }
    }

    /**
     * Applies the broker's limits. For example, a value above the maximum becomes the maximum. The limits may have
     * changed after the group was configured.
     */
    static ConfigValues withinBounds(ConfigValues values, BrokerConfigs broker) {
        Map<String, Object> bounded = new LinkedHashMap<>(values.values());
        BOUNDS.forEach(
                bound -> bounded.computeIfPresent(bound.name, (name, value) -> bound.limit((Integer) value, broker)));
        return new ConfigValues(bounded);
    }

    /** The broker keys that limit a group key; null for no such limit. */
    private record Bound(String name, String minKey, String maxKey) {

        /**
         * Derives the names of the limits: {@code group.share.min.session.timeout.ms} is a limit of
         * {@code share.session.timeout.ms}.
         */
        static Bound minAndMax(String name) {
            int dot = name.indexOf('.');
            String prefix = "group." + name.substring(0, dot);
            String rest = name.substring(dot);
            return new Bound(name, prefix + ".min" + rest, prefix + ".max" + rest);
        }

        int limit(int value, BrokerConfigs broker) {
            return Math.min(max(broker), Math.max(min(broker), value));
        }

        private int min(BrokerConfigs broker) {
            return minKey == null ? 0 : (Integer) broker.get(minKey);
        }

        private int max(BrokerConfigs broker) {
            return maxKey == null ? Integer.MAX_VALUE : (Integer) broker.get(maxKey);
        }

        void check(int value, BrokerConfigs broker) {
            if (value >= min(broker) && value <= max(broker)) {
                return;
            }
            if (minKey == null) {
                throw new InvalidConfigException(name + " must be less than or equal to " + max(broker));
            }
            throw new InvalidConfigException(
                    maxKey == null
                            ? name + " must be greater than or equal to " + min(broker)
                            : name + " must be in the range " + min(broker) + " to " + max(broker) + " inclusive.");
        }
    }
}
