package io.ottla.broker.coordinator.group.consumer.state;

/** The states of a consumer group, as admin tools show them. */
public enum GroupState {
    EMPTY("Empty"),
    /** There is no target assignment for the group's epoch yet. */
    ASSIGNING("Assigning"),
    /** At least one member does not have its target assignment yet. */
    RECONCILING("Reconciling"),
    STABLE("Stable");

    private final String text;

    GroupState(String text) {
        this.text = text;
    }

    /** The state's name in responses. */
    public String text() {
        return text;
    }
}
