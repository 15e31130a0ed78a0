package io.ottla.broker.coordinator.group.consumer.assignor;

import io.ottla.broker.coordinator.group.part.PartitionSet;
import java.util.Map;

/** Assigns each partition of the subscribed topics to one of the members that subscribe to it. Stateless. */
public sealed interface Assignor permits UniformAssignor, RangeAssignor {

    /** The assignor's name in requests and configurations. */
    String name();

    /** The partitions of each member, by member id. Members without partitions have an empty set. */
    Map<String, PartitionSet> assign(AssignmentProblem problem);

    /** The assignor with this name, or with the name of Kafka's class for it; null if there is none. */
    static Assignor named(String name) {
        return switch (name) {
            case UniformAssignor.NAME, UniformAssignor.KAFKA_CLASS -> new UniformAssignor();
            case RangeAssignor.NAME, RangeAssignor.KAFKA_CLASS -> new RangeAssignor();
            default -> null;
        };
    }
}
