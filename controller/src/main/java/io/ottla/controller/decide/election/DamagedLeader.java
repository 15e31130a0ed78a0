package io.ottla.controller.decide.election;

import io.ottla.controller.image.PartitionRegistration;
import io.ottla.storage.log.LogTrust;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Finds the successor of a leader that is alone in sync, and whose followers cannot copy past its damage. The leader
 * cannot know if the damaged records were committed. The metadata and the followers' logs may prove that they were not.
 *
 * @param minIsr {@code min.insync.replicas}, capped at the number of replicas
 * @param logs the reports of the leader, and of the followers that it refuses
 */
public record DamagedLeader(PartitionRegistration partition, int minIsr, List<LogSummary> logs) {
    /** A follower with all committed records; empty if the leader stays. */
    public Optional<Elected> successor() {
        // Otherwise the leader can commit further records.
        boolean isStalled = partition.isr().size() == 1 && minIsr > 1;
        return logs.stream()
                .filter(log -> isStalled && log.replica() == partition.leader() && log.isDamaged())
                .findFirst()
                .flatMap(this::successorOf);
    }

    private Optional<Elected> successorOf(LogSummary leader) {
        List<LogSummary> sure = logs.stream()
                .filter(log -> log.replica() != leader.replica() && log.trust() == LogTrust.SURE)
                .toList();
        return sure.stream()
                .max(Comparator.comparingLong(log -> log.commonEndOffset(leader)))
                .filter(best -> best.commonEndOffset(leader) >= leader.highWatermark() && haveAllCommitted(sure))
                .map(best -> new Elected(best.replica(), Elected.Proof.LOGS));
    }

    /** An eligible replica has all committed records. And each of them has reached {@code minIsr} replicas. */
    private boolean haveAllCommitted(List<LogSummary> sure) {
        long witnesses = sure.stream()
                .filter(log -> !partition.addingReplicas().contains(log.replica()))
                .count();
        return partition.replicas().size() - witnesses < minIsr
                || sure.stream().anyMatch(log -> partition.elr().contains(log.replica()));
    }
}
