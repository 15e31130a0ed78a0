package io.ottla.broker.coordinator.group.streams;

import io.ottla.broker.coordinator.group.part.GroupTiming;
import io.ottla.controller.configdef.ConfigValues;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The settings of one streams group, from its own configuration or the broker's. Immutable.
 *
 * @param initialDelayMs the time for which the first member waits for others
 * @param standbys the number of standbys of each task that has state
 * @param requiredTags the client tags that each member should have
 * @param keepsGraph whether members are asked for the graph of their processors
 */
record StreamsSettings(
        GroupTiming timing,
        int initialDelayMs,
        int standbys,
        List<String> requiredTags,
        int taskOffsetIntervalMs,
        long acceptableRecoveryLag,
        boolean keepsGraph) {
    static StreamsSettings of(ConfigValues values, ConfigValues ofBroker) {
        return new StreamsSettings(
                GroupTiming.of(values, "streams"),
                values.intValue("streams.initial.rebalance.delay.ms"),
                values.intValue("streams.num.standby.replicas"),
                values.list("streams.rack.aware.assignment.tags"),
                values.intValue("streams.task.offset.interval.ms"),
                values.longValue("streams.acceptable.recovery.lag"),
                ofBroker.optionalText(ProcessorGraphs.PLUGIN_KEY).isPresent());
    }

    /** The settings that an assignment depends on, in the form of the group's record. */
    Map<String, String> assignorConfigs() {
        Map<String, String> configs = new TreeMap<>();
        configs.put("num.standby.replicas", Integer.toString(standbys));
        if (!requiredTags.isEmpty()) {
            configs.put("rack.aware.assignment.tags", String.join(",", requiredTags));
        }
        return configs;
    }

    /** The rest of the initial delay. It is over if the clock was set back to before its start. */
    long initialDelayLeftMs(long openedAtMs, long nowMs) {
        return openedAtMs == 0 || openedAtMs > nowMs ? 0 : Math.max(0, openedAtMs + initialDelayMs - nowMs);
    }
}
