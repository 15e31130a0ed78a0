package io.ottla.broker.control.quorum;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.PeerLoop;
import io.ottla.controller.QuorumMember;
import io.ottla.controller.QuorumNetwork;
import io.ottla.controller.VoterChange;
import io.ottla.controller.raft.Envelope;
import io.ottla.controller.raft.RaftMessage;
import io.ottla.controller.raft.Voter;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.message.ApiVersionsRequest;
import io.ottla.wire.message.ApiVersionsResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/**
 * Keeps a copy of a running voter out of the quorum. The two processes would share one vote, but each would count it in
 * a majority of its own, and committed metadata could be lost. So a voter first calls the address at which the others
 * reach it, and holds its requests back meanwhile. If another process answers there as this node, this one is the copy.
 * Any thread may use the guard.
 */
public final class CopyGuard implements QuorumNetwork {
    /** Some networks let no node reach its own address. */
    private static final long HOLD_MS = 1_000;

    /** A late answer still stops the copy. */
    private static final int TIMEOUT_MS = 30_000;

    private static final VersionRange NAMING_THE_NODE = new VersionRange(5, 5);

    private final QuorumNetwork network;
    private final CompletableFuture<Void> admitted = new CompletableFuture<>();

    public CopyGuard(QuorumNetwork network) {
        this.network = network;
    }

    /** Lets the requests pass without a call, as for a node that is no voter. */
    public void admit() {
        admitted.complete(null);
    }

    /**
     * Calls this node's own address, once it accepts connections.
     *
     * @param own names the cluster and the node, so that another node at that address refuses the call
     * @param process the number by which this process answers a {@link ProcessField}
     * @param peers is closed after the call
     * @param whenCopy gets the reason for which this process must end
     */
    public void check(PeerAddress own, long process, PeerLoop loop, PeerCalls peers, Consumer<String> whenCopy) {
        loop.after(HOLD_MS, this::admit);
        PeerCall<ApiVersionsResponse> call = new PeerCall<>(
                ApiKey.API_VERSIONS,
                NAMING_THE_NODE,
                version -> new ApiVersionsRequest()
                        .clientSoftwareName("ottla")
                        .clientSoftwareVersion("1")
                        .clusterId(own.clusterId())
                        .nodeId(own.nodeId())
                        .unknownTaggedFields(ProcessField.question(process)),
                ApiVersionsResponse::read,
                TIMEOUT_MS);
        peers.call(own, call, outcome -> {
            if (outcome instanceof Outcome.Answered<ApiVersionsResponse> answered
                    && ProcessField.isFromAnotherProcess(answered.response().unknownTaggedFields())) {
                admitted.cancel(false);
                whenCopy.accept("Another process runs as controller " + own.nodeId() + " at " + own
                        + ". This one has a copy of its log directories, and stops, since two would break the quorum."
                        + " To add a node, give it a node.id of its own, and format empty log directories");
            } else {
                admit();
            }
            loop.execute(peers::close);
        });
    }

    private void onceAdmitted(Runnable request) {
        if (admitted.state() == Future.State.SUCCESS) {
            request.run();
        } else {
            var unused = admitted.thenRun(request);
        }
    }

    @Override
    public void connect(QuorumMember member) {
        network.connect(member);
    }

    @Override
    public void send(Envelope message, List<Voter.Endpoint> endpoints) {
        if (message.message() instanceof RaftMessage.Request) {
            onceAdmitted(() -> network.send(message, endpoints));
        } else {
            network.send(message, endpoints);
        }
    }

    @Override
    public void askKRaftVersions(Voter voter) {
        network.askKRaftVersions(voter);
    }

    @Override
    public void ask(VoterChange change, int leader, List<Voter.Endpoint> endpoints) {
        onceAdmitted(() -> network.ask(change, leader, endpoints));
    }
}
