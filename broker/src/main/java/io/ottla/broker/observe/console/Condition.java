package io.ottla.broker.observe.console;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The state of the cluster in one sentence: the most urgent problem, or that all is well.
 *
 * @param level how urgent it is
 */
record Condition(Level level, String sentence) {
    /** The share of a volume that should stay free. */
    private static final double FREE_MIN = 0.1;

    private static final int PERCENT = 100;

    enum Level {
        GOOD,
        WARNING,
        BAD
    }

    /** @param problem the reason why the snapshot is outdated; empty if it is current */
    static Condition of(Snapshot snapshot, String problem) {
        if (!problem.isEmpty()) {
            return new Condition(Level.BAD, problem);
        }
        long leaderless = count(snapshot, partition -> partition.leader() < 0);
        if (leaderless > 0) {
            return new Condition(
                    Level.BAD, some(leaderless, "partition") + " without a leader: neither read nor written");
        }
        for (Snapshot.Folder folder : snapshot.folders()) {
            if (folder.error() != null) {
                return new Condition(
                        Level.BAD,
                        "Data folder " + folder.path() + " of broker " + folder.brokerId() + " has failed: "
                                + folder.error());
            }
        }
        if (!snapshot.unreachable().isEmpty()) {
            return new Condition(
                    Level.BAD,
                    (snapshot.unreachable().size() == 1 ? "No answer from broker " : "No answer from brokers ")
                            + join(List.copyOf(snapshot.unreachable().keySet())));
        }
        long behind = count(
                snapshot,
                partition -> partition.inSync().size() < partition.replicas().size());
        if (behind > 0) {
            return new Condition(
                    Level.WARNING, some(behind, "partition") + " with a replica that is missing or behind");
        }
        for (Snapshot.Folder folder : snapshot.folders()) {
            if (folder.totalBytes() > 0 && folder.usableBytes() < folder.totalBytes() * FREE_MIN) {
                long free = folder.usableBytes() * PERCENT / folder.totalBytes();
                return new Condition(
                        Level.WARNING,
                        "The disk of " + folder.path() + " on broker " + folder.brokerId() + " has " + free
                                + " % left");
            }
        }
        return snapshot.groupsMissing().isEmpty()
                ? well(snapshot)
                : new Condition(Level.WARNING, "Groups may be missing: " + snapshot.groupsMissing());
    }

    private static Condition well(Snapshot snapshot) {
        long topics = snapshot.topics().values().stream()
                .filter(topic -> !topic.isInternal())
                .count();
        return new Condition(
                Level.GOOD,
                (snapshot.sight().hasTopics() ? "All is well: " : "All is well in what you may see: ")
                        + some(snapshot.brokers().size(), "broker") + ", "
                        + some(topics, "topic") + ", "
                        + some(snapshot.groups().size(), "group"));
    }

    private static long count(Snapshot snapshot, Predicate<Snapshot.Partition> matching) {
        return partitions(snapshot).filter(matching).count();
    }

    private static Stream<Snapshot.Partition> partitions(Snapshot snapshot) {
        return snapshot.topics().values().stream().flatMap(topic -> topic.partitions().stream());
    }

    private static String some(long count, String thing) {
        return count + " " + thing + (count == 1 ? "" : "s");
    }

    private static String join(List<Integer> ids) {
        return String.join(", ", ids.stream().sorted().map(String::valueOf).toList());
    }
}
