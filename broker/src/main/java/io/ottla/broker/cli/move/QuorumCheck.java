package io.ottla.broker.cli.move;

import io.ottla.broker.observe.status.Quorum;
import io.ottla.broker.observe.status.survey.QuorumWatch;
import io.ottla.broker.peer.client.ClientClock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Finds the obstacles in the metadata quorum. */
record QuorumCheck(QuorumWatch.Source source, ClientClock clock) {
    /** A healthy voter fetches twice a second. */
    private static final long PATIENCE_MS = 5_000;

    private static final int VOTERS_MIN = 3;

    List<Finding> findings() throws IOException, InterruptedException {
        Quorum quorum = new QuorumWatch(source, clock).await(PATIENCE_MS);
        if (!quorum.isActive()) {
            return List.of(Finding.obstacle(
                    Finding.CLUSTER, "no active controller answers", "Start a majority of the controllers."));
        }
        List<Finding> findings = new ArrayList<>();
        quorum.away().forEach(voter -> findings.add(obstacle(voter)));
        if (quorum.voters().size() < VOTERS_MIN) {
            findings.add(Finding.note(
                    Finding.CLUSTER, "it has no voter to spare, so no leader is elected while a controller restarts"));
        }
        return findings;
    }

    private static Finding obstacle(Quorum.Voter voter) {
        String subject = "controller " + voter.id();
        return voter.state() == Quorum.State.SILENT
                ? Finding.obstacle(
                        subject,
                        "it is a voter, but does not fetch the metadata log",
                        "Start it. If it is gone for good, replace it, or run kafka-metadata-quorum remove-controller.")
                : Finding.obstacle(
                        subject, "it is a voter, but lags behind the metadata log", "Wait until it has caught up.");
    }
}
