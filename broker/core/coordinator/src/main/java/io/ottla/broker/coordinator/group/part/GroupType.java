package io.ottla.broker.coordinator.group.part;

/** The protocol of a group. */
public enum GroupType {
    CLASSIC("classic"),
    CONSUMER("consumer"),
    SHARE("share"),
    STREAMS("streams");

    private final String protocolName;

    GroupType(String protocolName) {
        this.protocolName = protocolName;
    }

    /** The type's name in ListGroups. */
    public String protocolName() {
        return protocolName;
    }
}
