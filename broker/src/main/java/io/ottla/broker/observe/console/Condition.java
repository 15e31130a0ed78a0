package io.ottla.broker.observe.console;

import io.ottla.broker.data.repair.ReplicaStatus.State;
import java.util.List;
import java.util.Optional;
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
    static Condition of(Snapshot snapshot, Findings findings, String problem) {
        return outage(snapshot, findings, problem)
                .map(sentence -> new Condition(Level.BAD, sentence))
                .or(() -> warning(snapshot, findings).map(sentence -> new Condition(Level.WARNING, sentence)))
                .orElseGet(() -> well(snapshot, findings.count(State.REPAIRED)));
    }

    private static Optional<String> outage(Snapshot snapshot, Findings findings, String problem) {
        if (findings.isDiskHanging()) {
            return Optional.of("A disk of this broker hangs: the broker's log names it");
        }
        if (!problem.isEmpty()) {
            return Optional.of(problem);
        }
        long leaderless = count(snapshot, partition -> partition.leader() < 0);
        if (leaderless > 0) {
            return Optional.of(some(leaderless, "partition") + " without a leader: neither read nor written");
        }
        for (Snapshot.Folder folder : snapshot.folders()) {
            if (folder.error() != null) {
                return Optional.of("Data folder " + folder.path() + " of broker " + folder.brokerId() + " has failed: "
                        + folder.error());
            }
        }
        if (!snapshot.unreachable().isEmpty()) {
            return Optional.of(
                    (snapshot.unreachable().size() == 1 ? "No answer from broker " : "No answer from brokers ")
                            + join(List.copyOf(snapshot.unreachable().keySet())));
        }
        return ifAny(findings.count(State.DAMAGED), "damaged replica", "on this broker, not repaired yet");
    }

    /** Records that were cut off come last. They stay for a week, and would hide newer problems. */
    private static Optional<String> warning(Snapshot snapshot, Findings findings) {
        long behind = count(
                snapshot,
                partition -> partition.inSync().size() < partition.replicas().size());
        return ifAny(findings.count(State.FULL), "replica", "of this broker set aside: the disk is full")
                .or(() -> ifAny(findings.count(State.REPAIRING), "replica", "of this broker under repair"))
                .or(() -> ifAny(behind, "partition", "with a replica that is missing or behind"))
                .or(() -> lowSpace(snapshot))
                .or(() -> missingGroups(snapshot.groupsMissing()))
                .or(() -> ifAny(snapshot.stuckGroups().size(), "group", "losing members at the same offset"))
                .or(() -> ifAny(findings.committedKept(), "committed record", "cut off, and kept on this broker"));
    }

    private static Optional<String> lowSpace(Snapshot snapshot) {
        return snapshot.folders().stream()
                .filter(folder -> folder.totalBytes() > 0 && folder.usableBytes() < folder.totalBytes() * FREE_MIN)
                .findFirst()
                .map(folder -> "The disk of " + folder.path() + " on broker " + folder.brokerId() + " has "
                        + folder.usableBytes() * PERCENT / folder.totalBytes() + " % left");
    }

    private static Optional<String> missingGroups(String reason) {
        return reason.isEmpty() ? Optional.empty() : Optional.of("Groups may be missing: " + reason);
    }

    private static Optional<String> ifAny(long count, String thing, String rest) {
        return count == 0 ? Optional.empty() : Optional.of(some(count, thing) + " " + rest);
    }

    private static Condition well(Snapshot snapshot, long repairs) {
        long topics = snapshot.topics().values().stream()
                .filter(topic -> !topic.isInternal())
                .count();
        return new Condition(
                Level.GOOD,
                (snapshot.sight().hasTopics() ? "All is well: " : "All is well in what you may see: ")
                        + some(snapshot.brokers().size(), "broker") + ", "
                        + some(topics, "topic") + ", "
                        + some(snapshot.groups().size(), "group")
                        + (repairs == 0 ? "" : "; " + some(repairs, "repair") + " on this broker"));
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
