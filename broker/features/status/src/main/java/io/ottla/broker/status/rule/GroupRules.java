package io.ottla.broker.status.rule;

import static io.ottla.broker.status.Finding.CONNECTION;
import static io.ottla.broker.text.Words.some;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Group;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Readers;
import io.ottla.broker.status.Subject;
import io.ottla.broker.status.lag.Obstacles.Obstacle;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The rules for groups. Each troubled group has its own findings, since each may belong to another team. */
final class GroupRules {
    /** The most findings of one kind. The last one counts the groups that are left out. */
    static final int FINDINGS_MAX = 100;

    /** Fewer records are no warning if the group may be abandoned, or may have begun behind them. */
    private static final long UNREAD_RECORDS = 1_000;

    private final List<Group> groups;
    private final LagCauses causes;

    private GroupRules(ClusterState state) {
        this.groups = state.groups();
        this.causes = new LagCauses(state);
    }

    static List<Finding> apply(ClusterState state) {
        return new GroupRules(state)
                .byKind()
                .map(GroupRules::limited)
                .flatMap(List::stream)
                .toList();
    }

    static List<Finding> unlimited(ClusterState state) {
        return new GroupRules(state).byKind().flatMap(List::stream).toList();
    }

    private Stream<List<Finding>> byKind() {
        ToLongFunction<Group> unknown = group -> group.readers().uncommitted().records();
        ToLongFunction<Group> missed = group -> group.missed().offsets();
        return Stream.of(
                causes.waitingLetters().stream().map(GroupRules::lettersWait).toList(),
                ofEach(group -> !group.readers().obstacles().isEmpty(), Group::lag, GroupRules::stuck),
                ofEach(GroupRules::isBehind, Group::lag, group -> behind(Kind.GROUP_BEHIND, group)),
                ofEach(GroupRules::isLeftOver, Group::lag, group -> behind(Kind.GROUP_LEFT_OVER, group)),
                ofEach(GroupRules::failsToBegin, unknown, group -> uncommitted(Kind.GROUP_UNCOMMITTED, group)),
                ofEach(GroupRules::isInDoubt, unknown, group -> uncommitted(Kind.LAG_UNKNOWN, group)),
                ofEach(group -> missed.applyAsLong(group) > 0, missed, GroupRules::missedRecords));
    }

    /** The group with the most records comes first. */
    private List<Finding> ofEach(Predicate<Group> isHit, ToLongFunction<Group> records, Function<Group, Finding> rule) {
        return groups.stream()
                .filter(isHit)
                .sorted(Comparator.comparingLong(records).reversed())
                .map(rule)
                .toList();
    }

    private static List<Finding> limited(List<Finding> all) {
        if (all.size() <= FINDINGS_MAX) {
            return all;
        }
        Finding last = all.get(FINDINGS_MAX - 1);
        List<Finding> first = new ArrayList<>(all.subList(0, FINDINGS_MAX - 1));
        first.add(last.saying(last.sentence() + "; " + some(all.size() - FINDINGS_MAX, "more group") + " like it"));
        return List.copyOf(first);
    }

    private static boolean isBehind(Group group) {
        return group.isLate() && !isLeftOver(group);
    }

    /** True for a group that has stopped with few records left. It is probably abandoned, and harms nobody. */
    private static boolean isLeftOver(Group group) {
        return group.isLate() && group.isEmpty() && group.lag() < UNREAD_RECORDS;
    }

    private static boolean hasOldUncommitted(Group group) {
        return !group.isEmpty() && group.readers().uncommitted().isLate();
    }

    private static boolean failsToBegin(Group group) {
        Readers readers = group.readers();
        return hasOldUncommitted(group)
                && (readers.uncommitted().records() >= UNREAD_RECORDS
                        || !readers.unassigned().isEmpty());
    }

    private static boolean isInDoubt(Group group) {
        return hasOldUncommitted(group) && !failsToBegin(group);
    }

    private static Finding of(Kind kind, Group group, String predicate) {
        return Finding.of(kind, Subject.ofGroup(group.id()), "Group " + Words.name(group.id()) + " " + predicate);
    }

    private static Finding lettersWait(LagCauses.Letters letters) {
        Sign sign = letters.sign();
        String group = sign.group().orElseThrow();
        var subject =
                new Subject(letters.brokerId(), sign.partition().orElseThrow().topic(), group);
        return Finding.of(
                        Kind.DEAD_LETTERS_WAIT,
                        subject,
                        "The dead letters of group " + Words.name(group) + " cannot be written")
                .because(
                        sign.detail().isEmpty()
                                ? "The log of broker " + letters.brokerId() + " has the reason."
                                : "Broker " + letters.brokerId() + " says: " + sign.detail() + ".")
                .remedy("Remove that cause; the broker keeps trying. Until then, these records hold the group up.");
    }

    private static Finding stuck(Group group) {
        List<Obstacle> obstacles = group.readers().obstacles();
        Obstacle worst = obstacles.getFirst();
        String place = "offset " + worst.offset() + " of " + Words.firstOf(worst.partition(), obstacles.size());
        return of(Kind.GROUP_STUCK, group, "keeps losing members at " + place)
                .because("It has lost members " + worst.losses() + " times without getting past that record.")
                .remedy(
                        "Read the consumers' logs. Fix them, or move the group's offset past the record. To see it:",
                        "read",
                        worst.partition().topic(),
                        "--partition=" + worst.partition().partition(),
                        "--offset=" + worst.offset(),
                        "--count=1",
                        CONNECTION);
    }

    private Finding behind(Kind kind, Group group) {
        Finding finding = of(
                kind,
                group,
                "is " + some(group.wholeLag(), "record") + " behind"
                        + (group.isEmpty() ? ", and has no members" : ", by a minute or more"));
        if (group.isEmpty() && causes.of(group).isEmpty()) {
            return finding.because("Its consumers have stopped, or assign their partitions themselves.")
                    .remedy("Start them. Only if the group is abandoned, delete it with its offsets:", deletion(group));
        }
        var unknown = new LagCauses.Cause(
                "The brokers show no cause.",
                "Check in the consumers' logs if they fail or are too slow, and if producers stamp records with earlier times.");
        return explained(finding, group, unknown);
    }

    /** Only {@code ottla groups} guards a group's offsets. Kafka's other tools refuse {@code --force}. */
    private static String[] deletion(Group group) {
        String tool = toolFor(group);
        return tool.equals("groups")
                ? new String[] {tool, "--delete", "--group=" + group.id(), "--force", CONNECTION}
                : new String[] {tool, "--delete", "--group=" + group.id(), CONNECTION};
    }

    private Finding uncommitted(Kind kind, Group group) {
        Readers.Uncommitted waiting = group.readers().uncommitted();
        Finding finding = of(
                kind,
                group,
                "has committed nothing in " + some(waiting.partitions(), "partition") + " with "
                        + some(waiting.records(), "record"));
        var unknown = new LagCauses.Cause(
                "Its lag there is unknown, and some of the records are over a minute old.",
                "Check in the consumers' logs if they hang. If they began at the end on purpose, let them commit that position.");
        return explained(finding, group, unknown);
    }

    private Finding explained(Finding finding, Group group, LagCauses.Cause otherwise) {
        LagCauses.Cause cause = causes.of(group).orElse(otherwise);
        return finding.because(cause.text())
                .remedy(
                        cause.remedy() + " For a look at the partitions:",
                        toolFor(group),
                        "--describe",
                        "--group=" + group.id(),
                        CONNECTION);
    }

    /** The tool moves an offset outside the log to the log's start. A shift by 0 leaves the other offsets alone. */
    private static Finding missedRecords(Group group) {
        String records = some(group.missed().offsets(), "record") + " of "
                + Names.shown(group.missed().topics());
        return of(Kind.RECORDS_MISSED, group, "has missed up to " + records)
                .because(
                        "Retention or DeleteRecords has removed records that the group had not committed. Its consumers"
                                + " get 'offset out of range'. With auto.offset.reset=latest, they also skip the remaining records.")
                .remedy(
                        "Raise the topic's retention, or delete the group if it is abandoned. To go on at the oldest remaining record, stop the consumers, and run:",
                        toolFor(group),
                        "--reset-offsets",
                        "--group=" + group.id(),
                        toolFor(group).equals("groups") ? "--all-topics" : "--all-input-topics",
                        "--shift-by=0",
                        "--execute",
                        CONNECTION);
    }

    private static String toolFor(Group group) {
        return switch (group.type().toLowerCase(Locale.ROOT)) {
            case "share" -> "kafka-share-groups";
            case "streams" -> "kafka-streams-groups";
            default -> "groups";
        };
    }
}
