package io.ottla.broker.status.rule;

import static io.ottla.broker.status.Finding.CONNECTION;
import static io.ottla.broker.text.Words.some;

import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Group;
import io.ottla.broker.status.ClusterState.Transaction;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Subject;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The rules for groups and backups that fall behind, and for transactions that stay open. */
final class ClientRules {
    /** A group without members is behind at this many records. Consumers that assign their partitions are no members. */
    private static final long UNREAD_RECORDS = 1_000;

    /** Five times the default of {@code transaction.timeout.ms}. */
    private static final Duration OPEN_MAX = Duration.ofMinutes(5);

    private ClientRules() {}

    static List<Finding> apply(ClusterState state) {
        return Stream.of(
                        ofGroups(Kind.GROUP_BEHIND, state, ClientRules::isBehind),
                        ofGroups(Kind.GROUP_LEFT_OVER, state, group -> group.isLate() && !isBehind(group)),
                        ofMissedRecords(state),
                        ofBackup(state),
                        gapsOfBackup(state),
                        limitsOfBackup(state),
                        ofTransactions(state))
                .flatMap(Optional::stream)
                .toList();
    }

    /** False for a group that has stopped with few records left. It is probably abandoned, and harms nobody. */
    private static boolean isBehind(Group group) {
        return group.isLate() && (!group.isEmpty() || group.lag() >= UNREAD_RECORDS);
    }

    /** Names the group that is furthest behind. Groups with members come first, since the others may be abandoned. */
    private static Optional<Finding> ofGroups(Kind kind, ClusterState state, Predicate<Group> isHit) {
        List<Group> hit = state.groups().stream().filter(isHit).toList();
        return hit.stream()
                .min(Comparator.comparing(Group::isEmpty).thenComparingLong(group -> -group.lag()))
                .map(group -> ofGroup(kind, group, hit.size()));
    }

    private static Finding ofGroup(Kind kind, Group group, int groupCount) {
        Finding finding = Finding.of(
                kind,
                Subject.ofGroup(group.id()),
                "Group " + Words.name(group.id()) + " is " + some(group.wholeLag(), "record") + " behind"
                        + (group.isEmpty() ? ", and has no members" : ", by a minute or more")
                        + (groupCount > 1 ? "; " + groupCount + " groups lag in all" : ""));
        String tool = toolFor(group);
        return group.isEmpty()
                ? finding.because("Its consumers have stopped, or assign their partitions themselves.")
                        .remedy(
                                "Start them. Only if the group is abandoned, delete it with its offsets:",
                                tool,
                                "--delete",
                                "--group=" + group.id(),
                                CONNECTION)
                : finding.because(
                                "Its consumers are too slow or too few, or fail at a record. Or producers stamp records with earlier times.")
                        .remedy(
                                "Check their logs, or start more of them. For a look at the partitions that lag:",
                                tool,
                                "--describe",
                                "--group=" + group.id(),
                                CONNECTION);
    }

    private static String toolFor(Group group) {
        return switch (group.type().toLowerCase(Locale.ROOT)) {
            case "share" -> "kafka-share-groups";
            case "streams" -> "kafka-streams-groups";
            default -> "groups";
        };
    }

    private static Optional<Finding> ofMissedRecords(ClusterState state) {
        List<Group> hit = state.groups().stream()
                .filter(group -> group.missed().offsets() > 0)
                .toList();
        return hit.stream()
                .max(Comparator.comparingLong(group -> group.missed().offsets()))
                .map(group -> missedRecords(group, hit));
    }

    /** The tool moves an offset outside the log to the log's start. A shift by 0 leaves the other offsets alone. */
    private static Finding missedRecords(Group group, List<Group> hit) {
        String sentence = "Group " + Words.name(group.id()) + " has missed up to "
                + some(group.missed().offsets(), "record") + " of "
                + Names.shown(group.missed().topics());
        String all = hit.size() == 1
                ? ""
                : " These groups have missed records: "
                        + Names.shown(hit.stream().map(Group::id).toList()) + ".";
        return Finding.of(Kind.RECORDS_MISSED, Subject.ofGroup(group.id()), sentence)
                .because(
                        "Retention or DeleteRecords has removed records that the group had not committed. Its consumers"
                                + " get 'offset out of range'. With auto.offset.reset=latest, they also skip the remaining records."
                                + all)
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

    private static Optional<Finding> ofBackup(ClusterState state) {
        return state.groups().stream()
                .flatMap(group -> group.backup().stream())
                .filter(mark -> mark.isTooOld(state.takenAtMs()))
                .findFirst()
                .map(mark -> oldBackup(mark, state.takenAtMs()));
    }

    private static Optional<Finding> gapsOfBackup(ClusterState state) {
        return ofGaps(Kind.BACKUP_GAPS, state, BackupMark::gaps)
                .map(found -> found.because("Applications may need these after a restore.")
                        .remedy("'ottla backup list' explains each gap, and how to close it."
                                + " If one is intended, add its name to --accept of 'ottla backup create'."));
    }

    private static Optional<Finding> limitsOfBackup(ClusterState state) {
        return ofGaps(Kind.BACKUP_LIMITS, state, BackupMark::limits)
                .map(found -> found.because(
                                "Its options leave out topics that groups use, or it cannot read passwords and delayed records.")
                        .remedy("'ottla backup list' has the details. Keep what you need of these in another place."));
    }

    private static Optional<Finding> ofGaps(Kind kind, ClusterState state, Function<BackupMark, List<String>> gaps) {
        return state.groups().stream()
                .flatMap(group -> group.backup().stream())
                .map(gaps)
                .filter(names -> !names.isEmpty())
                .findFirst()
                .map(names -> Finding.of(
                        kind, Subject.ofGroup(BackupMark.GROUP), "The newest backup has gaps: " + Names.shown(names)));
    }

    private static Finding oldBackup(BackupMark mark, long nowMs) {
        String sentence = "The newest backup is " + Words.span(mark.ageMs(nowMs)) + " old, and its limit is "
                + Words.span(mark.maxAgeMs());
        return Finding.of(Kind.BACKUP_OLD, Subject.ofGroup(BackupMark.GROUP), sentence)
                .because("'ottla backup create' has stopped, fails, or cannot finish a partition.")
                .remedy(
                        "Read its output, and run it again. Only if you make no more backups, delete its group:",
                        "groups",
                        "--delete",
                        "--group=" + BackupMark.GROUP,
                        "--force",
                        CONNECTION);
    }

    private static Optional<Finding> ofTransactions(ClusterState state) {
        List<Transaction> old = state.transactions().stream()
                .filter(one -> one.ageMs() > OPEN_MAX.toMillis())
                .toList();
        return old.stream().max(Comparator.comparingLong(Transaction::ageMs)).map(oldest -> open(oldest, old.size()));
    }

    private static Finding open(Transaction oldest, int count) {
        Finding finding = Finding.of(
                Kind.TRANSACTION_OPEN,
                Subject.CLUSTER,
                "Transaction " + Words.name(oldest.id()) + " has been open for " + Words.span(oldest.ageMs())
                        + (count > 1 ? "; " + count + " are open for long" : ""));
        String effect = " Consumers with read_committed wait for it.";
        return oldest.isEnding()
                ? finding.because("It has ended, but a partition does not take its marker." + effect)
                        .remedy("Give each partition a leader, and enough replicas in sync.")
                : finding.because("Its producer neither commits nor aborts, and has a long timeout." + effect)
                        .remedy(
                                "Check the producer. Only if it is gone, abort the transaction, and lose its records:",
                                "kafka-transactions",
                                CONNECTION,
                                "forceTerminateTransaction",
                                "--transactionalId=" + oldest.id());
    }
}
