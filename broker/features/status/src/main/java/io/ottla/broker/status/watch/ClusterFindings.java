package io.ottla.broker.status.watch;

import io.ottla.broker.peer.client.BrokerCalls;
import io.ottla.broker.peer.client.Nodes;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gets the cluster's findings from the first broker that takes surveys. All brokers ask in the same order, so one of them
 * does the work, however many are scraped.
 *
 * @param running the ids of the brokers that are not fenced
 */
public record ClusterFindings(int ownId, List<Integer> running, BrokerCalls others, KeptSurvey own) {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterFindings.class);

    /** Waits for the brokers. Returns empty until the first survey has ended. */
    public Optional<FindingCounts> read() {
        for (int id : running.stream().filter(other -> other < ownId).sorted().toList()) {
            try {
                var field = CountsField.find(Nodes.ownFields(others.preferring(id), CountsField.WANTED));
                if (field.isPresent()) {
                    return CountsField.read(field.get());
                }
            } catch (IOException e) {
                LOG.debug("Broker {} does not tell the findings", id, e);
            }
        }
        return own.counts().join();
    }
}
