package io.ottla.broker.coordinator.group.consumer.state;

import io.ottla.broker.coordinator.group.consumer.assignor.Assignor;
import io.ottla.broker.coordinator.group.part.GroupTiming;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.image.ConfigsImage;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * Finds the session timeout and the intervals of a group. The group's own settings take precedence over the broker's.
 * Owned by {@link ConsumerGroups}.
 */
public final class ConfiguredTimings implements Function<String, GroupTiming> {
    private final BrokerConfigs broker;
    private final ConfigsImage groups;
    private final GroupTiming usual;
    private final Map<String, GroupTiming> known = new HashMap<>();

    public ConfiguredTimings(BrokerConfigs broker, ConfigsImage groups) {
        this.broker = broker;
        this.groups = groups;
        this.usual = timing(broker.groupValuesInForce(Map.of()));
    }

    /** Tells if these timings were read from the given configuration. */
    boolean areOf(BrokerConfigs ofBroker, ConfigsImage ofGroups) {
        return ofBroker.given().equals(broker.given()) && ofGroups.equals(groups);
    }

    @Override
    public GroupTiming apply(String groupId) {
        SortedMap<String, String> own = groups.of(new ConfigResource(ConfigResource.Type.GROUP, groupId));
        return own.isEmpty()
                ? usual
                : known.computeIfAbsent(groupId, unknown -> timing(broker.groupValuesInForce(own)));
    }

    private static GroupTiming timing(ConfigValues values) {
        return GroupTiming.of(values, "consumer");
    }

    /** The settings that all groups of a broker share. */
    public static ConsumerGroupSettings settings(BrokerConfigs broker) {
        ConfigValues values = broker.values();
        return new ConsumerGroupSettings(
                values.intValue("group.consumer.max.size"),
                values.list("group.consumer.assignors").stream()
                        .map(name -> Assignor.named(name).name())
                        .distinct()
                        .toList(),
                values.intValue("group.consumer.regex.refresh.interval.ms"),
                MigrationPolicy.valueOf(
                        values.text("group.consumer.migration.policy").toUpperCase(Locale.ROOT)),
                new ConsumerGroupSettings.ClassicLimits(
                        values.intValue("group.max.size"),
                        values.intValue("group.min.session.timeout.ms"),
                        values.intValue("group.max.session.timeout.ms")));
    }
}
