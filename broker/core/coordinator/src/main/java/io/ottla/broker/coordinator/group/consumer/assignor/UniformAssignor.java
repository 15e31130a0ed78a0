package io.ottla.broker.coordinator.group.consumer.assignor;

import io.ottla.broker.coordinator.group.part.PartitionSet;
import java.util.Map;

/**
 * Assigns the same number of partitions to each member, as far as subscriptions allow, and moves as few partitions as
 * possible. Balance has priority over keeping partitions.
 */
public final class UniformAssignor implements Assignor {
    public static final String NAME = "uniform";
    static final String KAFKA_CLASS = "org.apache.kafka.coordinator.group.assignor.UniformAssignor";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Map<String, PartitionSet> assign(AssignmentProblem problem) {
        if (problem.members().isEmpty()) {
            return Map.of();
        }
        return problem.isHomogeneous() ? new EvenShares(problem).assign() : new BalancedShares(problem).assign();
    }
}
