package io.ottla.broker.coordinator.group.classic.state;

import java.util.Optional;

/**
 * The result of a rebalance, as agreed by the members. Immutable.
 *
 * @param protocolType {@code consumer} for consumers, {@code connect} for Kafka Connect; empty if the group never had
 *     members
 * @param protocolName the chosen protocol; empty without members
 * @param leaderId the member that makes the assignment; empty without members
 */
public record Generation(
        int id, Optional<String> protocolType, Optional<String> protocolName, Optional<String> leaderId) {
    static final Generation NONE = new Generation(0, Optional.empty(), Optional.empty(), Optional.empty());
    public static final String CONSUMER = "consumer";

    Generation withLeader(Optional<String> newLeaderId) {
        return new Generation(id, protocolType, protocolName, newLeaderId);
    }

    Generation withProtocolType(String type) {
        return new Generation(id, Optional.of(type), protocolName, leaderId);
    }

    Generation next(Optional<String> nextProtocolName, Optional<String> nextLeaderId) {
        return new Generation(nextId(), protocolType, nextProtocolName, nextLeaderId);
    }

    /**
     * Unlike in Kafka, 0 follows the largest number. To clients, a negative number means that there is no generation.
     */
    private int nextId() {
        return id == Integer.MAX_VALUE ? 0 : id + 1;
    }

    public boolean isConsumers() {
        return protocolType.isPresent() && protocolType.get().equals(CONSUMER);
    }
}
