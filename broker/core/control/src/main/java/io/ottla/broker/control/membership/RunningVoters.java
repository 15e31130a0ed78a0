package io.ottla.broker.control.membership;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.Refusal;
import io.ottla.controller.QuorumInfo;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Tells a stopping broker if the controller quorum can still have a leader. A voter counts as stopped if it accepts no
 * connection within ten seconds. Even if it still runs, it is then too slow to take part in an election. Used on one
 * thread.
 */
public final class RunningVoters implements AutoCloseable {
    private static final int PATIENCE_MS = 10_000;

    private final Supplier<QuorumInfo> quorum;
    private final String clusterId;
    private final int nodeId;
    private final String listener;
    private final PeerCalls peers;

    /** The ids of the voters that count as stopped. Written on the event loop of {@code peers}. */
    private final Set<Integer> stopped = ConcurrentHashMap.newKeySet();

    /**
     * @param nodeId the id of this node, which always counts as running
     * @param listener the controllers' listener by which this node reaches the others
     * @param peers connections for this object alone. Failed calls of other objects could make a voter seem stopped
     */
    public RunningVoters(Supplier<QuorumInfo> quorum, String clusterId, int nodeId, String listener, PeerCalls peers) {
        this.quorum = quorum;
        this.clusterId = clusterId;
        this.nodeId = nodeId;
        this.listener = listener;
        this.peers = peers;
    }

    /**
     * Tells if a majority of the voters may be running. Each call sends requests to the other voters, and does not wait
     * for the answers. Only later calls use them. So the first call returns true.
     */
    public boolean mayHaveMajority() {
        List<QuorumInfo.Replica> voters = quorum.get().voters();
        int refusing = 0;
        for (QuorumInfo.Replica voter : voters) {
            refusing += stopped.contains(voter.id()) ? 1 : 0;
            if (voter.id() != nodeId) {
                ask(voter);
            }
        }
        return refusing <= (voters.size() - 1) / 2;
    }

    private void ask(QuorumInfo.Replica voter) {
        PeerCall<ApiVersionsResponse> call = new PeerCall<>(
                ApiKey.API_VERSIONS,
                ApiKey.API_VERSIONS.versions(),
                version -> new ApiVersionsRequest().clientSoftwareName("ottla").clientSoftwareVersion("1"),
                ApiVersionsResponse::read,
                PATIENCE_MS);
        voter.endpoints().stream()
                .filter(endpoint -> endpoint.listener().equals(listener))
                .findFirst()
                .ifPresent(endpoint -> peers.call(
                        new PeerAddress(clusterId, voter.id(), endpoint.host(), endpoint.port()),
                        call,
                        outcome -> note(voter.id(), outcome)));
    }

    private void note(int voter, Outcome<ApiVersionsResponse> outcome) {
        if (outcome instanceof Outcome.Refused<ApiVersionsResponse> refused
                && isOfStopped(refused.refusal().cause())) {
            stopped.add(voter);
        } else {
            stopped.remove(voter);
        }
    }

    /**
     * True if the refusal suggests that the node has stopped. The host may then be unknown: the name of a container
     * disappears with the container. Its address may go to another node.
     */
    private static boolean isOfStopped(Refusal.Cause cause) {
        return cause == Refusal.Cause.UNREACHABLE
                || cause == Refusal.Cause.UNKNOWN_HOST
                || cause == Refusal.Cause.WRONG_NODE;
    }

    @Override
    public void close() {
        peers.close();
    }
}
