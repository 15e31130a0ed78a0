package io.ottla.broker.coordinator.group.consumer.state;

import java.util.List;

/**
 * The broker's settings for consumer groups. Immutable.
 *
 * @param maxSize {@code group.consumer.max.size}
 * @param assignors {@code group.consumer.assignors}; the first is the default
 * @param regexRefreshIntervalMs {@code group.consumer.regex.refresh.interval.ms}
 * @param migration {@code group.consumer.migration.policy}
 * @param classic the limits for members that use the classic protocol, and for groups that are converted to classic
 *     groups
 */
public record ConsumerGroupSettings(
        int maxSize,
        List<String> assignors,
        int regexRefreshIntervalMs,
        MigrationPolicy migration,
        ClassicLimits classic) {

    public ConsumerGroupSettings {
        assignors = List.copyOf(assignors);
    }

    /**
     * @param maxSize {@code group.max.size}; larger consumer groups are not converted to classic groups
     * @param minSessionTimeoutMs {@code group.min.session.timeout.ms}
     * @param maxSessionTimeoutMs {@code group.max.session.timeout.ms}
     */
    public record ClassicLimits(int maxSize, int minSessionTimeoutMs, int maxSessionTimeoutMs) {
        public boolean allowsSessionTimeout(int sessionTimeoutMs) {
            return sessionTimeoutMs >= minSessionTimeoutMs && sessionTimeoutMs <= maxSessionTimeoutMs;
        }
    }

    public String defaultAssignor() {
        return assignors.getFirst();
    }
}
