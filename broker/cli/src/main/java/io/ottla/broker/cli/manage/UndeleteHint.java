package io.ottla.broker.cli.manage;

import io.ottla.broker.bin.undelete.Fate;
import io.ottla.broker.cli.connect.CommandClient;
import io.ottla.broker.peer.client.BrokerCalls;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tells the user how to take back a deletion or an emptying.
 *
 * @param topics those whose records the bin takes
 */
record UndeleteHint(Set<String> topics) {
    static final UndeleteHint NONE = new UndeleteHint(Set.of());

    /** Call this while the topics exist, since it reads their settings. A failure costs only the hint. */
    static UndeleteHint of(CommandClient client, Fate.Cause cause, List<String> names) {
        BrokerCalls brokers = (id, call) -> (id == BrokerCalls.ANY ? client : client.impatient()).send(id, call);
        try {
            Map<String, Fate> fates = Fate.of(brokers, cause, names);
            return new UndeleteHint(fates.keySet().stream()
                    .filter(name -> fates.get(name).mayReturn())
                    .collect(Collectors.toSet()));
        } catch (IOException unanswered) {
            return NONE;
        }
    }

    /** Adds one note for all topics that the command has changed. */
    void addTo(Outcome outcome) {
        List<String> kept = outcome.changes().stream()
                .map(Outcome.Done::name)
                .filter(topics::contains)
                .toList();
        if (!kept.isEmpty()) {
            outcome.note("'ottla topics undelete " + (outcome.changes().size() == 1 ? kept.getFirst() : "NAME")
                    + "' brings back what the bin still has");
        }
    }
}
