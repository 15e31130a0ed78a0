package io.ottla.broker.control.quorum;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.ottla.broker.api.discovery.ApiVersionsHandler;
import io.ottla.broker.api.discovery.Features;
import io.ottla.broker.api.quorum.AddRaftVoterHandler;
import io.ottla.broker.api.quorum.RaftHandler;
import io.ottla.broker.api.quorum.RemoveRaftVoterHandler;
import io.ottla.broker.api.quorum.UpdateRaftVoterHandler;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.DispatchServer;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.Peers;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.QuorumMember;
import io.ottla.controller.VoterChange;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.quorum.KnownQuorum;
import io.ottla.controller.raft.Envelope;
import io.ottla.controller.raft.RaftInput;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.raft.Voter;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.io.Uuid;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * For tests of the messages in a quorum: a node with a server on a free port. The node only collects the messages that
 * come in, and the test answers them.
 */
final class QuorumNode implements AutoCloseable, QuorumMember {
    static final String LISTENER = "PLAINTEXT";
    private static final int REQUEST_MS = 60_000;

    final BlockingQueue<Envelope> received = new LinkedBlockingQueue<>();
    /** The correlation ids of requests that got no answer. */
    final BlockingQueue<Long> failed = new LinkedBlockingQueue<>();

    final InboundRequests inbound;
    /** The levels of {@code kraft.version} that each new voter supports; empty for a voter that was not reached. */
    final BlockingQueue<Optional<VersionRange>> reached = new LinkedBlockingQueue<>();

    final QuorumConnections connections;
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Peers peers;
    private final DispatchServer server;
    private final int id;
    private final int epoch;

    QuorumNode(int id, int epoch) throws IOException {
        this.id = id;
        this.epoch = epoch;
        EventLoop loop = loops.next();
        this.inbound = new InboundRequests(
                loop, listener -> KnownQuorum.of("cluster", new ReplicaKey(id, new Uuid(id, id)), LISTENER, quorum()));
        this.peers = new Peers(loop, PeerSettings.defaults("node-" + id), new Random(id));
        this.connections = new QuorumConnections(
                peers, inbound, new QuorumRoute(LISTENER, REQUEST_MS, List.of()), () -> 0, Optional.empty());
        this.server = new DispatchServer(withVersions(forMembers(inbound), "cluster", id));
        connections.connect(this);
    }

    /** The node knows no voter but itself. */
    @Override
    public QuorumInfo quorum() {
        List<ListenerEndpoint> listeners = endpoints().stream()
                .map(endpoint -> new ListenerEndpoint(endpoint.name(), endpoint.host(), endpoint.port(), (short) 0))
                .toList();
        return new QuorumInfo(
                OptionalInt.empty(),
                epoch,
                OptionalLong.empty(),
                List.of(new QuorumInfo.Replica(id, new Uuid(id, id), listeners, -1, -1, -1)),
                List.of());
    }

    /** The handlers of the APIs that each member of a quorum offers, for example Vote. */
    static List<ApiHandler<?, ?>> forMembers(InboundRequests inbound) {
        return List.of(
                new RaftHandler(RaftHandler.Api.VOTE, inbound),
                new RaftHandler(RaftHandler.Api.BEGIN_QUORUM_EPOCH, inbound),
                new RaftHandler(RaftHandler.Api.END_QUORUM_EPOCH, inbound),
                new RaftHandler(RaftHandler.Api.FETCH, inbound),
                new RaftHandler(RaftHandler.Api.FETCH_SNAPSHOT, inbound),
                new AddRaftVoterHandler(inbound, LISTENER),
                new RemoveRaftVoterHandler(inbound, LISTENER),
                new UpdateRaftVoterHandler(inbound));
    }

    /** Adds the handler of ApiVersions, which tells clients the APIs of {@code handlers}. */
    static List<ApiHandler<?, ?>> withVersions(List<ApiHandler<?, ?>> handlers, String clusterId, int nodeId) {
        List<ApiHandler<?, ?>> all = new ArrayList<>(handlers);
        all.add(new ApiVersionsHandler(
                handlers,
                new ApiVersionsHandler.Node(clusterId, nodeId),
                () -> new Features(
                        new TreeMap<>(Map.of("kraft.version", new Features.Levels((short) 0, (short) 1))),
                        new TreeMap<>(),
                        -1)));
        return all;
    }

    List<Voter.Endpoint> endpoints() {
        return List.of(
                new Voter.Endpoint("OTHER", "127.0.0.1", 1), new Voter.Endpoint(LISTENER, "127.0.0.1", server.port()));
    }

    @Override
    public void take(RaftInput event) {
        // These tests do not need the events of the network.
    }

    @Override
    public void received(Envelope message) {
        received.add(message);
    }

    @Override
    public void change(VoterChange change, Consumer<ApiError> reply) {
        reply.accept(new ApiError(ErrorCode.NOT_LEADER_OR_FOLLOWER, change.toString()));
    }

    @Override
    public void reached(ReplicaKey voter, Optional<VersionRange> kraftVersions) {
        reached.add(kraftVersions);
    }

    @Override
    public void answered(VoterChange change, ApiError result) {
        throw new AssertionError("unexpected answer to a change of voters");
    }

    @Override
    public void failed(int peer, long correlation) {
        failed.add(correlation);
    }

    @Override
    public void close() throws Exception {
        peers.close();
        server.close();
        loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).get();
    }

    @Override
    public String toString() {
        return "node " + id;
    }
}
