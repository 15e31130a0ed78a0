package io.ottla.broker.coordinator.group.streams.task;

/** The ways in which a member can have a task. */
public enum TaskRole {
    /** The member processes the task's records. */
    ACTIVE,
    /** The member keeps a copy of the task's state, so that it can take over quickly. */
    STANDBY,
    /** The member builds up the state before the task moves to it. {@link StickyAssignor} never assigns this role. */
    WARMUP
}
