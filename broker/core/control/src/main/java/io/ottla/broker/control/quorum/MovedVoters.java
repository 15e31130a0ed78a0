package io.ottla.broker.control.quorum;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.controller.configdef.HostAndPort;
import io.ottla.controller.quorum.Reply;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds voters whose address in the metadata log is outdated. Only a leader can write new addresses there. So if most
 * voters move at once, they have to find each other without the log, to elect one.
 *
 * <p>When pre-votes keep failing at a voter's address, they are also sent to all bootstrap servers. A pre-vote names
 * its receiver by cluster, node and folder, so the other servers refuse it. Owned by the event loop of the
 * connections, but any thread may call {@link #addressOf}.
 */
final class MovedVoters {
    private static final Logger LOG = LoggerFactory.getLogger(MovedVoters.class);

    /** The time before the first search, and between two searches. A usual election is over by then. */
    private static final long PAUSE_MS = 1_000;

    private final PeerCalls peers;
    private final List<HostAndPort> bootstrapServers;
    private final Map<Integer, PeerAddress> found = new ConcurrentHashMap<>();
    private final Map<Integer, Long> nextSearchMs = new HashMap<>();
    private final Set<PeerAddress> explained = new HashSet<>();

    MovedVoters(PeerCalls peers, List<HostAndPort> bootstrapServers) {
        this.peers = peers;
        this.bootstrapServers = bootstrapServers;
    }

    /** The bootstrap server that has answered as this voter. */
    Optional<PeerAddress> addressOf(int voter) {
        return Optional.ofNullable(found.get(voter));
    }

    /** Ends the search for a voter, since it answers. */
    void reached(int voter) {
        nextSearchMs.remove(voter);
    }

    /** Forgets an address at which its voter has not answered. */
    void forget(PeerAddress voter) {
        found.remove(voter.nodeId(), voter);
    }

    /** Notes that {@code preVote} has failed at the address {@code missed}, and searches for the voter if that is due. */
    void search(PeerAddress missed, PeerCall<Reply> preVote, long nowMs) {
        int voter = missed.nodeId();
        if (nowMs < nextSearchMs.computeIfAbsent(voter, first -> nowMs + PAUSE_MS)) {
            return;
        }
        nextSearchMs.put(voter, nowMs + PAUSE_MS);
        List<PeerAddress> places = bootstrapServers.stream()
                .map(server -> new PeerAddress(missed.clusterId(), voter, server.host(), server.port()))
                .toList();
        if (!places.contains(missed) && explained.add(missed)) {
            LOG.warn(
                    "Controller {} does not respond at {}. This address comes from the metadata log, not from the"
                            + " settings. This node also looks at controller.quorum.bootstrap.servers, {}. If the"
                            + " controller has moved to an address that is missing there, add it and restart this node",
                    voter,
                    missed,
                    places);
        }
        for (PeerAddress place : places) {
            if (!place.equals(missed)) {
                peers.call(place, preVote, outcome -> note(place, outcome));
            }
        }
    }

    private void note(PeerAddress place, Outcome<Reply> outcome) {
        if (!(outcome instanceof Outcome.Answered<Reply> answered && answered.response() instanceof Reply.Answered)) {
            peers.lookAgain(place);
        } else if (found.putIfAbsent(place.nodeId(), place) == null) {
            LOG.info("Found controller {} at the bootstrap server {}", place.nodeId(), place);
        }
    }
}
