package io.ottla.broker.status.rule;

import static io.ottla.broker.status.Finding.CONNECTION;

import io.ottla.broker.peer.client.BackupMark;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Transaction;
import io.ottla.broker.status.Finding;
import io.ottla.broker.status.Kind;
import io.ottla.broker.status.Subject;
import io.ottla.broker.text.Names;
import io.ottla.broker.text.Words;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The rules for backups that fall behind, and for transactions that stay open. */
final class ClientRules {
    /** Five times the default of {@code transaction.timeout.ms}. */
    private static final Duration OPEN_MAX = Duration.ofMinutes(5);

    private ClientRules() {}

    static List<Finding> apply(ClusterState state) {
        return Stream.of(ofBackup(state), gapsOfBackup(state), limitsOfBackup(state), ofTransactions(state))
                .flatMap(Optional::stream)
                .toList();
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
