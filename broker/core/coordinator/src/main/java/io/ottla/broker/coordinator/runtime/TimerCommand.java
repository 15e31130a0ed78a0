package io.ottla.broker.coordinator.runtime;

/** The part of a {@link CoordinatorDecision} that sets or cancels a timer. Setting a timer again moves its deadline. */
public sealed interface TimerCommand {

    /** Identifies a timer and says what it is for. Needs {@code equals}, so it is normally a record. */
    interface Key {}

    Key key();

    /** Calls {@link CoordinatorMachine#due} once, at {@code deadlineMs}. */
    record Set(Key key, long deadlineMs) implements TimerCommand {}

    record Cancel(Key key) implements TimerCommand {}
}
