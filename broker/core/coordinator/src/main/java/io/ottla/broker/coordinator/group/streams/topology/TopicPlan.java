package io.ottla.broker.coordinator.group.streams.topology;

import io.ottla.broker.coordinator.group.streams.task.Task;
import io.ottla.controller.decide.CreateTopics.NewTopic;
import java.util.Collections;
import java.util.List;

/** The result of matching a topology against the cluster's topics. Immutable. */
public sealed interface TopicPlan {
    /** The tasks to assign, sorted. There are none until the plan is {@link Ready}. */
    default List<Task> tasks() {
        return List.of();
    }

    /** Tells if a task is among the {@link #tasks}. */
    default boolean has(Task task) {
        return Collections.binarySearch(tasks(), task) >= 0;
    }

    /** The heap that the plan takes. It shares its names with the topology. */
    default long heapBytes() {
        return 32L * tasks().size();
    }

    /** All topics exist, with the right numbers of partitions. */
    record Ready(List<Task> tasks) implements TopicPlan {}

    /** Topics that the user has to create are missing. */
    record SourcesMissing(List<String> topics) implements TopicPlan {}

    /** Topics that the broker creates are missing. */
    record InternalsMissing(List<NewTopic> topics) implements TopicPlan {
        @Override
        public long heapBytes() {
            return 256L * topics.size();
        }
    }

    /** A topic has a number of partitions with which the application cannot work. */
    record WrongPartitions(String reason) implements TopicPlan {}

    /** The topology cannot work with any topics. */
    record Unsound(String reason) implements TopicPlan {}
}
