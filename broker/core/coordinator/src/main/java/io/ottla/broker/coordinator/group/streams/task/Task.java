package io.ottla.broker.coordinator.group.streams.task;

/** The work of one subtopology on the partitions with one number, in all topics that it reads. */
public record Task(String subtopologyId, int partition) implements Comparable<Task> {
    @Override
    public int compareTo(Task other) {
        int bySubtopology = subtopologyId.compareTo(other.subtopologyId);
        return bySubtopology != 0 ? bySubtopology : Integer.compare(partition, other.partition);
    }

    /** The task's name in the logs of Kafka Streams. */
    @Override
    public String toString() {
        return subtopologyId + "_" + partition;
    }
}
