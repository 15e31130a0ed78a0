package io.ottla.broker.coordinator.group.consumer.state;

/** Tells if groups with members may be converted between the classic protocol and the consumer protocol. */
public enum MigrationPolicy {
    DISABLED(false, false),
    /** Classic groups are converted when a member with the consumer protocol joins. */
    UPGRADE(true, false),
    /** Consumer groups are converted when their last member with the consumer protocol leaves. */
    DOWNGRADE(false, true),
    BIDIRECTIONAL(true, true);

    private final boolean upgrades;
    private final boolean downgrades;

    MigrationPolicy(boolean upgrades, boolean downgrades) {
        this.upgrades = upgrades;
        this.downgrades = downgrades;
    }

    public boolean upgrades() {
        return upgrades;
    }

    public boolean downgrades() {
        return downgrades;
    }
}
