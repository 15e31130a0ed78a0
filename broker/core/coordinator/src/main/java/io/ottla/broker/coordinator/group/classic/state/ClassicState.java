package io.ottla.broker.coordinator.group.classic.state;

import io.ottla.storage.Invariant;

/**
 * The states of a classic group, each with the states that it may follow.
 *
 * <pre>
 *   EMPTY                 ◄── (created), PREPARING_REBALANCE
 *   PREPARING_REBALANCE   ◄── EMPTY, STABLE, COMPLETING_REBALANCE
 *   COMPLETING_REBALANCE  ◄── PREPARING_REBALANCE
 *   STABLE                ◄── COMPLETING_REBALANCE, (converted from a consumer group)
 * </pre>
 *
 * <p>No group is ever {@code DEAD}. Clients see this state for a group that does not exist. {@link #mayFollow} allows
 * it after any state, as in Kafka.
 */
public enum ClassicState {
    EMPTY("Empty"),
    PREPARING_REBALANCE("PreparingRebalance"),
    COMPLETING_REBALANCE("CompletingRebalance"),
    STABLE("Stable"),
    DEAD("Dead");

    private final String text;

    ClassicState(String text) {
        this.text = text;
    }

    /** The state's name in responses. */
    public String text() {
        return text;
    }

    /** Tells if a group may change from {@code before} to this state. */
    public boolean mayFollow(ClassicState before) {
        return switch (this) {
            case EMPTY, COMPLETING_REBALANCE -> before == PREPARING_REBALANCE;
            case PREPARING_REBALANCE -> before == EMPTY || before == STABLE || before == COMPLETING_REBALANCE;
            case STABLE -> before == COMPLETING_REBALANCE;
            case DEAD -> true;
        };
    }

    void requirePredecessor(ClassicState before) {
        Invariant.check(mayFollow(before), "a classic group's state follows a legal predecessor", before);
    }
}
