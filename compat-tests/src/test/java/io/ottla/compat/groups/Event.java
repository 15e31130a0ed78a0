package io.ottla.compat.groups;

import org.apache.kafka.common.TopicPartition;

/** An event in the history of a group, recorded when one of the members sees it. */
sealed interface Event {
    String member();

    /** The partition was assigned to the member. */
    record Assigned(String member, TopicPartition partition) implements Event {}

    /** The member is about to give the partition back. The broker does not know it yet. */
    record Revoked(String member, TopicPartition partition) implements Event {}

    /** The member learns that it has lost the partition. The loss itself was earlier. */
    record Lost(String member, TopicPartition partition) implements Event {}

    /** The member was killed, and had no chance to give its partitions back. */
    record Crashed(String member) implements Event {}

    /** The member's coordinator was killed. It may have stored a commit that it never confirms. */
    record CoordinatorKilled(String member) implements Event {}

    record Delivered(String member, TopicPartition partition, long offset) implements Event {}

    /** The broker confirmed the commit. {@code offset} is the next to be delivered. */
    record Committed(String member, TopicPartition partition, long offset) implements Event {}

    /** The event as a line of text. A member in a process of its own sends its events to the test in this form. */
    default String line() {
        return switch (this) {
            case Assigned e -> line("assigned", e.partition(), 0);
            case Revoked e -> line("revoked", e.partition(), 0);
            case Lost e -> line("lost", e.partition(), 0);
            case Crashed e -> line("crashed", new TopicPartition("-", 0), 0);
            case CoordinatorKilled e -> line("coordinator-killed", new TopicPartition("-", 0), 0);
            case Delivered e -> line("delivered", e.partition(), e.offset());
            case Committed e -> line("committed", e.partition(), e.offset());
        };
    }

    private String line(String what, TopicPartition partition, long offset) {
        return String.join(
                " ", what, member(), partition.topic(), Integer.toString(partition.partition()), Long.toString(offset));
    }

    static Event parse(String line) {
        String[] words = line.split(" ", -1);
        String member = words[1];
        TopicPartition partition = new TopicPartition(words[2], Integer.parseInt(words[3]));
        long offset = Long.parseLong(words[4]);
        return switch (words[0]) {
            case "assigned" -> new Assigned(member, partition);
            case "revoked" -> new Revoked(member, partition);
            case "lost" -> new Lost(member, partition);
            case "crashed" -> new Crashed(member);
            case "coordinator-killed" -> new CoordinatorKilled(member);
            case "delivered" -> new Delivered(member, partition, offset);
            case "committed" -> new Committed(member, partition, offset);
            default -> throw new IllegalArgumentException("not an event: " + line);
        };
    }
}
