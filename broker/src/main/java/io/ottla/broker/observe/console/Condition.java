package io.ottla.broker.observe.console;

import io.ottla.broker.data.repair.ReplicaStatus.State;
import io.ottla.storage.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A problem of the cluster in one sentence, or that all is well.
 *
 * @param level how urgent it is
 * @param cause the path of the page that shows the cause, such as {@code groups/billing}; null for the start page
 */
public record Condition(Level level, String sentence, String cause) {
    private static final String CLUSTER = "cluster";

    /** The share of a volume that should stay free. */
    private static final double FREE_MIN = 0.1;

    private static final int PERCENT = 100;

    public enum Level {
        GOOD,
        WARNING,
        BAD
    }

    /**
     * Returns all problems, the most urgent first. If there is none, returns the one condition that all is well.
     *
     * @param problem the reason why the snapshot is outdated; empty if it is current
     */
    static List<Condition> of(Snapshot snapshot, Findings findings, String problem) {
        // In these two cases, the snapshot may be outdated.
        if (findings.isDiskHanging()) {
            return List.of(new Condition(Level.BAD, "A disk of this broker hangs: the broker's log names it", null));
        }
        if (!problem.isEmpty()) {
            return List.of(new Condition(Level.BAD, problem, null));
        }
        List<Condition> all = Stream.of(
                        outages(snapshot, findings),
                        findings.conditions().stream().map(Optional::of),
                        warnings(snapshot, findings))
                .flatMap(Function.identity())
                .flatMap(Optional::stream)
                .toList();
        return all.isEmpty() ? List.of(well(snapshot, findings.count(State.REPAIRED))) : all;
    }

    JsonObject toJson() {
        return new JsonObject()
                .put("level", level.name().toLowerCase(Locale.ROOT))
                .put("sentence", sentence)
                .put("cause", cause);
    }

    private static Stream<Optional<Condition>> outages(Snapshot snapshot, Findings findings) {
        return Stream.of(
                leaderless(snapshot),
                failedFolder(snapshot).map(bad(CLUSTER)),
                silence(List.copyOf(snapshot.unreachable().keySet())).map(bad(CLUSTER)),
                ifAny(findings.count(State.DAMAGED), "damaged replica", "on this broker, not repaired yet")
                        .map(bad(null)));
    }

    private static Stream<Optional<Condition>> warnings(Snapshot snapshot, Findings findings) {
        long behind = count(snapshot, Snapshot.Partition::isBehind);
        Optional<Condition> lag = Strain.lag(snapshot.groups().values());
        boolean isLagUrgent = Strain.isLagUrgent(snapshot.groups().values());
        return Stream.of(
                ifAny(findings.count(State.FULL), "replica", "of this broker set aside: the disk is full")
                        .map(warning(null)),
                ifAny(findings.count(State.SLOW), "replica", "of this broker set aside: the disk is too slow")
                        .map(warning(null)),
                ifAny(findings.count(State.STALE), "stale replica", "on this broker, not copied anew yet")
                        .map(warning(null)),
                ifAny(findings.count(State.REPAIRING), "replica", "of this broker under repair")
                        .map(warning(null)),
                ifAny(behind, "partition", "with a replica that is missing or behind")
                        .map(warning(CLUSTER)),
                lowSpace(snapshot).map(warning(CLUSTER)),
                missingGroups(snapshot.groupsMissing()).map(warning(CLUSTER)),
                ifAny(snapshot.stuckGroups().size(), "group", "losing members at the same offset")
                        .map(warning("groups")),
                ifAny(findings.committedKept(), "committed record", "cut off, and kept on this broker")
                        .map(warning(null)),
                isLagUrgent ? lag : Optional.empty(),
                snapshot.imbalance().map(warning(CLUSTER)),
                Strain.heat(snapshot.topics().values()),
                isLagUrgent ? Optional.empty() : lag);
    }

    private static Function<String, Condition> bad(String cause) {
        return sentence -> new Condition(Level.BAD, sentence, cause);
    }

    private static Function<String, Condition> warning(String cause) {
        return sentence -> new Condition(Level.WARNING, sentence, cause);
    }

    private static Optional<Condition> leaderless(Snapshot snapshot) {
        Predicate<Snapshot.Partition> isLeaderless = partition -> partition.leader() < 0;
        return snapshot.topics().values().stream()
                .filter(topic -> topic.partitions().stream().anyMatch(isLeaderless))
                .findFirst()
                .map(topic -> new Condition(
                        Level.BAD,
                        some(count(snapshot, isLeaderless), "partition")
                                + " without a leader: neither read nor written",
                        "topics/" + topic.name()));
    }

    private static Optional<String> failedFolder(Snapshot snapshot) {
        return snapshot.folders().stream()
                .filter(folder -> folder.error() != null)
                .findFirst()
                .map(folder -> "Data folder " + folder.path() + " of broker " + folder.brokerId() + " has failed: "
                        + folder.error());
    }

    private static Optional<String> silence(List<Integer> brokers) {
        return brokers.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        (brokers.size() == 1 ? "No answer from broker " : "No answer from brokers ") + join(brokers));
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
        long moves = count(snapshot, partition -> !partition.adding().isEmpty());
        return new Condition(
                Level.GOOD,
                (snapshot.sight().hasTopics() ? "All is well: " : "All is well in what you may see: ")
                        + some(snapshot.brokers().size(), "broker") + ", "
                        + some(topics, "topic") + ", "
                        + some(snapshot.groups().size(), "group")
                        + (moves == 0 ? "" : "; " + some(moves, "move") + " under way")
                        + (repairs == 0 ? "" : "; " + some(repairs, "repair") + " on this broker"),
                null);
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
