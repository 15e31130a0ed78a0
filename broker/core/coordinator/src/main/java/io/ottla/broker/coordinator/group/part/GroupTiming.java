package io.ottla.broker.coordinator.group.part;

import io.ottla.controller.configdef.ConfigValues;

/**
 * The timing of one group, from its own configuration or the broker's. Immutable.
 *
 * @param assignmentIntervalMs the shortest time between two target assignments; 0 for no limit
 */
public record GroupTiming(int sessionTimeoutMs, int heartbeatIntervalMs, int assignmentIntervalMs) {
    /** The shortest time that a member is told to wait for its next heartbeat. */
    private static final int SHORTEST_INTERVAL_MS = 50;

    /** @param prefix the first word of the group's keys, such as {@code consumer} */
    public static GroupTiming of(ConfigValues values, String prefix) {
        return new GroupTiming(
                values.intValue(prefix + ".session.timeout.ms"),
                values.intValue(prefix + ".heartbeat.interval.ms"),
                values.intValue(prefix + ".assignment.interval.ms"));
    }

    /**
     * The time until a new target assignment may be computed; 0 if that is now.
     *
     * @param computedAtMs the time of the last one; 0 if there is none
     */
    public long targetDueInMs(long computedAtMs, long nowMs) {
        // A time in the future means that the clock was set back, so the limit does not apply.
        return computedAtMs == 0 || computedAtMs > nowMs ? 0 : Math.max(0, computedAtMs + assignmentIntervalMs - nowMs);
    }

    /** The interval for a member that can expect news after {@code dueInMs}. Clients obey the interval of each answer. */
    public int heartbeatIntervalMs(long dueInMs) {
        return (int) Math.min(heartbeatIntervalMs, Math.max(SHORTEST_INTERVAL_MS, dueInMs));
    }
}
