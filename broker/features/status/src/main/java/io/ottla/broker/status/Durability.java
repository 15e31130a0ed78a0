package io.ottla.broker.status;

import java.util.List;

/**
 * Tells which acknowledged records a power failure of all nodes may lose.
 *
 * @param unflushedTopics the topics for which some broker is known to acknowledge {@code acks=all} before an fsync,
 *     sorted
 * @param unflushedBrokers the brokers whose default is the cause for some of them, sorted
 * @param isComplete true if all topics and all brokers were seen
 */
public record Durability(List<String> unflushedTopics, List<Integer> unflushedBrokers, boolean isComplete) {
    public static final Durability UNKNOWN = new Durability(List.of(), List.of(), false);

    public enum AtRisk {
        NOTHING,
        RECORDS,
        UNKNOWN
    }

    public AtRisk atRisk() {
        if (!unflushedTopics.isEmpty()) {
            return AtRisk.RECORDS;
        }
        return isComplete ? AtRisk.NOTHING : AtRisk.UNKNOWN;
    }
}
