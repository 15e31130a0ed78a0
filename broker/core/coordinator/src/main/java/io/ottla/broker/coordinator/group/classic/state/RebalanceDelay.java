package io.ottla.broker.coordinator.group.classic.state;

/**
 * The delay of a group's first rebalance. Without it, each member of a starting application would cause a rebalance.
 * The group waits for {@code group.initial.rebalance.delay.ms}. If members join meanwhile, it waits again, but not
 * beyond the members' rebalance timeout. Immutable.
 *
 * @param delayMs the current wait
 * @param remainingMs the time left for further waits
 */
public record RebalanceDelay(int delayMs, int remainingMs) {

    public static RebalanceDelay first(int configuredMs, int rebalanceTimeoutMs) {
        return new RebalanceDelay(configuredMs, Math.max(rebalanceTimeoutMs - configuredMs, 0));
    }

    public boolean mayExtend() {
        return remainingMs != 0;
    }

    public RebalanceDelay extended(int configuredMs) {
        return new RebalanceDelay(Math.min(configuredMs, remainingMs), Math.max(remainingMs - delayMs, 0));
    }
}
