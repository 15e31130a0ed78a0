package io.ottla.controller.configdef;

import java.util.ArrayList;
import java.util.List;

/**
 * Checks a broker's defaults for groups. For example, {@code group.consumer.session.timeout.ms} must lie between the
 * broker's minimum and maximum.
 */
public final class GroupDefaultsCheck {

    private static final String TAGS = "group.streams.rack.aware.assignment.tags";

    private GroupDefaultsCheck() {}

    /** @throws InvalidConfigException when values contradict each other. The message is the same as Kafka's */
    public static void check(ConfigValues values) {
        Rules rules = new Rules(values);
        for (String kind : new String[] {"consumer", "share", "streams"}) {
            String group = "group." + kind + ".";
            rules.within(group, "heartbeat.interval.ms");
            rules.within(group, "session.timeout.ms");
            require(
                    rules.of(group + "heartbeat.interval.ms") < rules.of(group + "session.timeout.ms"),
                    group + "heartbeat.interval.ms must be less than " + group + "session.timeout.ms");
            if (kind.equals("share")) {
                int assignors = values.list("group.share.assignors").size();
                require(
                        assignors == 1,
                        "group.share.assignors must contain exactly one assignor, but found " + assignors);
            }
            rules.within(group, "assignment.interval.ms");
        }
        rules.atMost("group.streams.num.standby.replicas", "group.streams.max.standby.replicas");
        rules.atLeast("group.share.max.delivery.count.limit", "group.share.delivery.count.limit");
        rules.atLeast("group.share.delivery.count.limit", "group.share.min.delivery.count.limit");
        rules.atLeast("group.share.max.partition.max.record.locks", "group.share.partition.max.record.locks");
        rules.atLeast("group.share.partition.max.record.locks", "group.share.min.partition.max.record.locks");
        rules.atLeast("group.share.record.lock.duration.ms", "group.share.min.record.lock.duration.ms");
        rules.atLeast("group.share.max.record.lock.duration.ms", "group.share.record.lock.duration.ms");
        rules.atLeast("group.share.max.share.sessions", "group.share.max.size");
    }

    /** Returns a warning for each further contradiction. Kafka refuses to start with these, but they harm no group. */
    public static List<String> warnings(BrokerConfigs configs) {
        Rules rules = new Rules(configs.values());
        List<String> faults = new ArrayList<>();
        if (rules.of("group.streams.task.offset.interval.ms") < rules.of("group.streams.min.task.offset.interval.ms")) {
            faults.add("group.streams.task.offset.interval.ms is below group.streams.min.task.offset.interval.ms");
        }
        if (rules.of("group.streams.num.warmup.replicas") > rules.of("group.streams.max.warmup.replicas")) {
            faults.add("group.streams.num.warmup.replicas is above group.streams.max.warmup.replicas");
        }
        if (GroupConfigCheck.repeatsATag(configs.given().getOrDefault(TAGS, ""))) {
            faults.add(TAGS + " names a tag twice");
        }
        return faults.stream()
                .map(fault -> fault + ": Kafka would not start with this setting")
                .toList();
    }

    private static void require(boolean fulfilled, String message) {
        if (!fulfilled) {
            throw new InvalidConfigException(message);
        }
    }

    private record Rules(ConfigValues values) {

        int of(String key) {
            return values.intValue(key);
        }

        void within(String group, String key) {
            atLeast(group + "max." + key, group + "min." + key);
            atLeast(group + key, group + "min." + key);
            atMost(group + key, group + "max." + key);
        }

        void atLeast(String key, String other) {
            require(of(key) >= of(other), key + " must be greater than or equal to " + other);
        }

        void atMost(String key, String other) {
            require(of(key) <= of(other), key + " must be less than or equal to " + other);
        }
    }
}
