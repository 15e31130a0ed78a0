package io.ottla.broker.coordinator.group.classic;

import io.ottla.controller.configdef.ConfigValues;

/**
 * The broker's settings for classic groups. Immutable.
 */
public record ClassicSettings(
        int maxSize, int initialRebalanceDelayMs, int minSessionTimeoutMs, int maxSessionTimeoutMs) {

    /**
     * How long the JoinGroup request of a new member may wait. Then the member is removed, because its client may have
     * given up. Kafka has the same limit.
     */
    static final int NEW_MEMBER_JOIN_TIMEOUT_MS = 5 * 60 * 1000;

    public static ClassicSettings of(ConfigValues values) {
        return new ClassicSettings(
                values.intValue("group.max.size"),
                values.intValue("group.initial.rebalance.delay.ms"),
                values.intValue("group.min.session.timeout.ms"),
                values.intValue("group.max.session.timeout.ms"));
    }

    boolean allowsSessionTimeout(int sessionTimeoutMs) {
        return sessionTimeoutMs >= minSessionTimeoutMs && sessionTimeoutMs <= maxSessionTimeoutMs;
    }
}
