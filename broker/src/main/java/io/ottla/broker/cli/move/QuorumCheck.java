package io.ottla.broker.cli.move;

import io.ottla.broker.peer.client.ClientClock;
import io.ottla.wire.message.DescribeQuorumResponse.PartitionData;
import io.ottla.wire.message.DescribeQuorumResponse.ReplicaState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Watches the metadata quorum until each voter has fetched again, and has the records that were committed when the check
 * began. A single look would miss a voter that has just died.
 */
record QuorumCheck(Source source, ClientClock clock) {
    /** A healthy voter fetches twice a second. */
    private static final long PATIENCE_MS = 5_000;

    private static final long PAUSE_MS = 200;
    private static final int VOTERS_MIN = 3;

    interface Source {
        /** The active controller's view; empty if none answers. */
        Optional<PartitionData> describe() throws IOException;
    }

    List<Finding> findings() throws IOException, InterruptedException {
        long endMs = clock.steadyMs() + PATIENCE_MS;
        Optional<PartitionData> first = Optional.empty();
        while (true) {
            boolean isLast = clock.steadyMs() >= endMs;
            Optional<PartitionData> latest = source.describe();
            first = first.or(() -> latest);
            if (latest.isEmpty() && clock.steadyMs() >= endMs) {
                return List.of(Finding.obstacle(
                        Finding.CLUSTER, "no active controller answers", "Start a majority of the controllers."));
            }
            if (latest.isPresent()) {
                List<Finding> findings = votersBehind(first.orElseThrow(), latest.get());
                if (findings.isEmpty() || isLast) {
                    noteSize(latest.get(), findings);
                    return findings;
                }
            }
            clock.sleep(PAUSE_MS);
        }
    }

    private static List<Finding> votersBehind(PartitionData first, PartitionData latest) {
        // The active controller gives the present time as its own. The first version of the answer has no times.
        long beganMs = first.currentVoters().stream()
                .mapToLong(ReplicaState::lastFetchTimestamp)
                .max()
                .orElse(-1);
        List<Finding> findings = new ArrayList<>();
        for (ReplicaState voter : latest.currentVoters()) {
            String subject = "controller " + voter.replicaId();
            if (voter.replicaId() == latest.leaderId()) {
                continue;
            }
            if (beganMs >= 0 && voter.lastFetchTimestamp() <= beganMs) {
                findings.add(
                        Finding.obstacle(
                                subject,
                                "it is a voter, but does not fetch the metadata log",
                                "Start it. If it is gone for good, replace it, or run kafka-metadata-quorum remove-controller."));
            } else if (voter.logEndOffset() < first.highWatermark()) {
                findings.add(Finding.obstacle(
                        subject, "it is a voter, but lags behind the metadata log", "Wait until it has caught up."));
            }
        }
        return findings;
    }

    private static void noteSize(PartitionData quorum, List<Finding> findings) {
        if (quorum.currentVoters().size() < VOTERS_MIN) {
            findings.add(Finding.note(
                    Finding.CLUSTER, "it has no voter to spare, so no leader is elected while a controller restarts"));
        }
    }
}
