package io.ottla.controller.decide.election;

import io.ottla.controller.image.AbsentLog;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Decides if the reported logs of a partition are enough to elect a leader. The partition waits for each replica without
 * a report, unless an {@link AbsentLog} proves that the replica has nothing more. The time depends on the evidence:
 *
 * <pre>
 *                                                          awaited replicas are down   one is starting
 *   the election is unclean, or the last leader is
 *     whole and still in sync (clusters without ELR)       no wait                     10 s
 *   all committed records are there, and
 *     two logs are whole                                   10 s                        30 s
 *     no awaited replica is in sync or eligible            30 s                        30 s
 *   otherwise                                              no limit                    no limit
 * </pre>
 *
 * A proof that all committed records are there does not end the wait at once. A log that counts as whole may have lost
 * its end unnoticed, and nodes that are started together come up some seconds apart.
 *
 * @param minIsr {@code min.insync.replicas}, capped at the number of replicas
 * @param logs the reports of the replicas that can lead now, in the order of the replicas
 * @param waitedMs the time since the last of these replicas began to wait
 */
public record Ballot(
        PartitionRegistration partition, int minIsr, List<LogSummary> logs, Missing missing, long waitedMs) {
    private static final long SHORT_WAIT_MS = 10_000;
    private static final long LONGER_WAIT_MS = 30_000;
    private static final long NO_LIMIT = Long.MAX_VALUE;

    /**
     * The replicas without a report.
     *
     * @param isStarting true if one of them runs, and will probably report
     * @param wentWithReporter true if none of them has sent a heartbeat or got metadata since a time when a reporting
     *     replica was in sync or eligible, as after a crash of all nodes
     * @param areNotesObeyed false if a reporter runs a release that knows no {@link AbsentLog}. As a leader, that
     *     reporter may have sent records beyond a note, so the notes prove nothing
     */
    public record Missing(ReplicaList replicas, boolean isStarting, boolean wentWithReporter, boolean areNotesObeyed) {}

    /** Tells if the partition's logs can be compared: it has several, and each of their brokers reports them. */
    public static boolean isPossible(PartitionRegistration partition, NodesImage nodes) {
        return partition.replicas().size() > 1 && all(partition.replicas(), nodes, BrokerRegistration::heals);
    }

    /** Tells if each of these replicas would obey an {@link AbsentLog} as a leader. */
    public static boolean obeyNotes(ReplicaList replicas, NodesImage nodes) {
        return all(replicas, nodes, BrokerRegistration::notesAbsentLogs);
    }

    private static boolean all(ReplicaList replicas, NodesImage nodes, Predicate<BrokerRegistration> test) {
        return replicas.filter(id -> nodes.broker(id) != null && !test.test(nodes.broker(id)))
                .isEmpty();
    }

    /** The replicas that can lead now. */
    public static ReplicaList candidates(PartitionRegistration partition, NodesImage nodes) {
        return partition.replicas().filter(id -> nodes.isActive(id) && nodes.isOnline(id, partition.directoryOf(id)));
    }

    /** The new leader; empty while the partition waits. */
    public Optional<Elected> result(Election election) {
        if (logs.isEmpty()) {
            return Optional.empty();
        }
        LogSummary best = new LogChoice(logs, lastLeader()).best();
        return waitedMs >= waitMs(best, election)
                ? Optional.of(new Elected(best.replica(), isComplete(best) ? Elected.Proof.LOGS : Elected.Proof.NONE))
                : Optional.empty();
    }

    private long waitMs(LogSummary best, Election election) {
        ReplicaList awaited = awaited(best);
        if (awaited.isEmpty()) {
            return 0;
        }
        if (election == Election.UNCLEAN
                || (containsLastLeader(best) && partition.isr().contains(lastLeader()))) {
            return missing.isStarting() ? SHORT_WAIT_MS : 0;
        }
        if (isComplete(best) && wholeLogs() >= 2) {
            return missing.isStarting() ? LONGER_WAIT_MS : SHORT_WAIT_MS;
        }
        boolean mayOneLead = !partition
                .isr()
                .union(partition.elr())
                .filter(awaited::contains)
                .isEmpty();
        return isComplete(best) && !mayOneLead ? LONGER_WAIT_MS : NO_LIMIT;
    }

    /** The missing replicas that may have a committed record which {@code best} lacks. */
    private ReplicaList awaited(LogSummary best) {
        ReplicaList awaited = missing.replicas();
        if (!missing.areNotesObeyed()) {
            return awaited;
        }
        for (AbsentLog note : partition.absentLogs()) {
            if (logs.stream()
                    .anyMatch(log -> note.isCoveredBy(log.logEndOffset(), log.epochs()) && log.isPrefixOf(best))) {
                awaited = awaited.without(note.replica());
            }
        }
        return awaited;
    }

    /**
     * Tells if {@code best} has all committed records. There are three proofs:
     *
     * <ul>
     *   <li>The last leader had them all.
     *   <li>Each of them has reached {@code minIsr} replicas, so it is in a whole log if fewer logs are in doubt.
     *   <li>A missing leader commits nothing without a replica until it learns that this replica is neither in sync nor
     *       eligible. If it went down together with a reporter, it has not learned that.
     * </ul>
     */
    private boolean isComplete(LogSummary best) {
        boolean isEachInAWholeLog = partition.replicas().size() - wholeLogs() < minIsr
                || (missing.wentWithReporter() && wholeLogs() == logs.size());
        return containsLastLeader(best) || (isEachInAWholeLog && containsAll(best));
    }

    private boolean containsLastLeader(LogSummary best) {
        return logs.stream().anyMatch(log -> log.replica() == lastLeader() && log.isWhole() && log.isPrefixOf(best));
    }

    private boolean containsAll(LogSummary best) {
        return logs.stream().allMatch(log -> log.isPrefixOf(best));
    }

    /** Leaves out the replicas that a reassignment adds: with fewer replicas, fewer copies may have been enough. */
    private long wholeLogs() {
        return logs.stream()
                .filter(log -> log.isWhole() && !partition.addingReplicas().contains(log.replica()))
                .count();
    }

    /** Without eligible leader replicas, the last leader stays in the ISR. */
    private int lastLeader() {
        ReplicaList known = partition.lastKnownElr().isEmpty() ? partition.isr() : partition.lastKnownElr();
        return known.size() == 1 ? known.get(0) : PartitionRegistration.NO_LEADER;
    }
}
