package io.ottla.controller.decide.partition;

import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.PartitionUpdates;
import io.ottla.controller.decide.SessionView;
import io.ottla.controller.decide.election.Ballot;
import io.ottla.controller.decide.election.LogSummary;
import io.ottla.controller.decide.election.PartitionId;
import io.ottla.controller.decide.election.ReportedLogs;
import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.PartitionRegistration;
import io.ottla.controller.image.ReplicaList;
import java.util.List;
import java.util.Optional;

/** Fills in the {@link Ballot} of a partition from the metadata, the brokers' sessions and their reports. */
record Ballots(DecisionInput input, PartitionUpdates updates) {

    /** Empty unless the partition exists, has no leader, and its logs can be compared. */
    Optional<Ballot> of(PartitionId id) {
        ClusterImage image = input.image();
        PartitionRegistration partition = id.in(image.topics());
        if (partition == null || partition.hasLeader() || !Ballot.isPossible(partition, image.nodes())) {
            return Optional.empty();
        }
        List<ReportedLogs.Entry> entries = Ballot.candidates(partition, image.nodes()).toList().stream()
                .flatMap(replica -> input.sessions().logs().of(id, replica, image).stream())
                .toList();
        List<LogSummary> logs =
                entries.stream().map(entry -> entry.report().log()).toList();
        Ballot.Missing missing = missing(id, partition, logs);
        long lastMs = entries.stream()
                .mapToLong(entry -> waitsSinceMs(entry, missing.replicas()))
                .max()
                .orElse(input.nowMs());
        int minIsr = Math.min(
                updates.minIsr(image.topics().topic(id.topicId()), id.partition()),
                partition.replicas().size());
        return Optional.of(new Ballot(partition, minIsr, logs, missing, Math.max(0, input.nowMs() - lastMs)));
    }

    /** After a crash of all nodes, a dead broker leads until its session ends. That time is part of the wait for it. */
    private long waitsSinceMs(ReportedLogs.Entry entry, ReplicaList missing) {
        return missing.filter(input.sessions()::isUnheard).equals(missing)
                ? Math.min(
                        entry.arrivedMs(),
                        input.sessions().activeSinceMs(entry.report().log().replica()))
                : entry.arrivedMs();
    }

    private Ballot.Missing missing(PartitionId id, PartitionRegistration partition, List<LogSummary> logs) {
        ReplicaList reporters =
                ReplicaList.from(logs.stream().map(LogSummary::replica).toList());
        ReplicaList silent = partition.replicas().filter(replica -> !reporters.contains(replica));
        ReplicaList starting = silent.filter(replica -> isOnline(replica, partition) && runs(replica));
        SessionView sessions = input.sessions();
        boolean wentWithReporter =
                silent.filter(replica -> sessions.isUnheard(replica) && !sessions.hasFetchedMetadata(replica))
                                .equals(silent)
                        && !sessions.logs()
                                .completeAtTakeover(id)
                                .filter(reporters::contains)
                                .isEmpty();
        return new Ballot.Missing(
                silent,
                !starting.isEmpty(),
                wentWithReporter,
                Ballot.obeyNotes(reporters, input.image().nodes()));
    }

    private boolean isOnline(int replica, PartitionRegistration partition) {
        return input.image().nodes().isOnline(replica, partition.directoryOf(replica));
    }

    /** A starting broker only fetches the metadata until its logs are open. It then registers, and is fenced at first. */
    private boolean runs(int brokerId) {
        if (input.sessions().isUnheard(brokerId) && input.sessions().hasFetchedMetadata(brokerId)) {
            return true;
        }
        BrokerRegistration broker = input.image().nodes().broker(brokerId);
        return !broker.inControlledShutdown()
                && (!broker.fenced()
                        || input.sessions().hasJustRegistered(brokerId, input.nowMs())
                        || input.sessions().isValid(brokerId, broker.epoch(), input.nowMs()));
    }
}
