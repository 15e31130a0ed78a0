package io.ottla.storage.dirs;

import io.ottla.storage.TopicPartition;
import io.ottla.wire.io.Uuid;
import java.util.Optional;

/** The partition that a folder's name stands for. For example, {@code orders-3} is partition 3 of {@code orders}. */
public record PartitionFolder(TopicPartition partition, State state) {
    private static final int NAME_LENGTH_MAX = 255;

    /** The purpose of the folder. */
    public enum State {
        /** The partition's log. */
        CURRENT(""),
        /** The log of a deleted partition. */
        DELETED("-delete"),
        /** A log that the cluster does not know. */
        STRAY("-stray"),
        /** An unfinished copy of a log that is moving here from another data folder. */
        FUTURE("-future");

        private final String suffix;

        State(String suffix) {
            this.suffix = suffix;
        }

        /** True if {@code folderName} names a folder in this state. */
        boolean isOf(String folderName) {
            return folderName.endsWith(suffix)
                    && parse(folderName)
                            .filter(folder -> folder.state() == this)
                            .isPresent();
        }
    }

    /** The name of the folder of a partition's log. */
    public static String nameOf(TopicPartition partition) {
        return partition.topic() + "-" + partition.partition();
    }

    /**
     * The name for the folder of a deleted partition. A long topic name is shortened to make room for the suffix.
     *
     * @param id makes the name unique
     */
    public static String deletedNameOf(TopicPartition partition, Uuid id) {
        return cutName(partition, id, State.DELETED);
    }

    /** The name for the folder of a log that the cluster does not know. A long topic name is shortened. */
    public static String strayNameOf(TopicPartition partition, Uuid id) {
        return cutName(partition, id, State.STRAY);
    }

    private static String cutName(TopicPartition partition, Uuid id, State state) {
        String rest = rest(partition, id, state);
        String topic = partition.topic();
        return topic.substring(0, Math.min(topic.length(), NAME_LENGTH_MAX - rest.length())) + rest;
    }

    /**
     * The name for the folder of an unfinished copy; empty when the name would be too long. The topic's name is not
     * shortened, because the next start reads it from the folder's name.
     */
    public static Optional<String> futureNameOf(TopicPartition partition, Uuid id) {
        String name = partition.topic() + rest(partition, id, State.FUTURE);
        return name.length() > NAME_LENGTH_MAX ? Optional.empty() : Optional.of(name);
    }

    /** The new name of an old log's folder. The copy in the folder {@code futureName} replaces this log. */
    static String replacedNameOf(String futureName) {
        return futureName.substring(0, futureName.length() - State.FUTURE.suffix.length()) + State.DELETED.suffix;
    }

    /** The new name of a deleted log's folder, if some of its files must stay. */
    static String keptNameOf(String deletedName) {
        return deletedName.substring(0, deletedName.length() - State.DELETED.suffix.length()) + State.STRAY.suffix;
    }

    private static String rest(TopicPartition partition, Uuid id, State state) {
        String hex = String.format("%016x%016x", id.mostSignificantBits(), id.leastSignificantBits());
        return "-" + partition.partition() + "." + hex + state.suffix;
    }

    /** Parses a name; empty when the folder is not that of a partition. */
    public static Optional<PartitionFolder> parse(String name) {
        for (State state : new State[] {State.DELETED, State.STRAY, State.FUTURE}) {
            int dot = name.lastIndexOf('.');
            if (name.endsWith(state.suffix) && dot > 0) {
                return partition(name.substring(0, dot)).map(partition -> new PartitionFolder(partition, state));
            }
        }
        return partition(name).map(partition -> new PartitionFolder(partition, State.CURRENT));
    }

    private static Optional<TopicPartition> partition(String name) {
        int dash = name.lastIndexOf('-');
        if (dash <= 0) {
            return Optional.empty();
        }
        try {
            int number = Integer.parseInt(name.substring(dash + 1));
            return number < 0 ? Optional.empty() : Optional.of(new TopicPartition(name.substring(0, dash), number));
        } catch (NumberFormatException notAPartition) {
            return Optional.empty();
        }
    }
}
