package io.ottla.broker.control.quorum;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.ottla.broker.api.control.AllocateProducerIdsHandler;
import io.ottla.broker.api.control.AlterPartitionHandler;
import io.ottla.broker.api.control.AssignReplicasToDirsHandler;
import io.ottla.broker.api.control.BrokerHeartbeatHandler;
import io.ottla.broker.api.control.BrokerRegistrationHandler;
import io.ottla.broker.api.control.ControllerRegistrationHandler;
import io.ottla.broker.api.control.EnvelopeHandler;
import io.ottla.broker.api.topic.CreateTopicsHandler;
import io.ottla.broker.control.link.ControllerLink;
import io.ottla.broker.control.link.ControllerRegistrar;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.DispatchServer;
import io.ottla.broker.net.dispatch.quota.MutationQuotas;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerSettings;
import io.ottla.broker.peer.Peers;
import io.ottla.broker.peer.PortWatches;
import io.ottla.broker.peer.SocketLoop;
import io.ottla.controller.Controller;
import io.ottla.controller.ControllerEnvironment;
import io.ottla.controller.ControllerSettings;
import io.ottla.controller.QuorumInfo;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.HostAndPort;
import io.ottla.controller.configdef.KnownConfigRules;
import io.ottla.controller.decide.DecisionRules;
import io.ottla.controller.decide.FeaturePolicy;
import io.ottla.controller.decide.TokenRules;
import io.ottla.controller.driver.ControllerStart;
import io.ottla.controller.image.ControllerRegistration;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.controller.quorum.KnownQuorum;
import io.ottla.controller.raft.RaftTimeouts;
import io.ottla.controller.raft.ReplicaKey;
import io.ottla.controller.record.Checkpoint;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.disk.FileDisk;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Uuid;
import io.ottla.wire.message.AddRaftVoterRequest;
import io.ottla.wire.message.AddRaftVoterResponse;
import io.ottla.wire.message.RemoveRaftVoterRequest;
import io.ottla.wire.message.RemoveRaftVoterResponse;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.pcollections.TreePMap;

/**
 * For tests: a whole controller, which stores its log on disk. It has one port for other nodes, and one for clients
 * that create topics. It forwards clients' requests to the active controller.
 */
public final class ControllerNode implements AutoCloseable {
    private static final String CLUSTER = "mHe2kCF7SS-2sNbl2XVqRA";
    private static final int REQUEST_MS = 2_000;
    private static final int PATIENCE_MS = 60_000;

    /** Longer than any test. */
    private static final int SESSION_MS = 600_000;

    public final Controller controller;
    public final ControllerLink link;
    private final LateController opening = new LateController();
    private final int id;
    private final Path folder;
    private final ReplicaKey self;
    private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Peers peers;
    private final DispatchServer server;
    private final DispatchServer clients;
    private final QuorumConnections connections;

    public ControllerNode(int id, Path folder) throws IOException {
        this.id = id;
        this.folder = Files.createDirectories(folder);
        this.self = new ReplicaKey(id, new Uuid(id, id));
        EventLoop loop = loops.next();
        this.controller = opening;
        this.peers = new Peers(loop, PeerSettings.defaults("node-" + id), new Random(id));
        InboundRequests inbound =
                new InboundRequests(loop, listener -> KnownQuorum.of(CLUSTER, self, listener, controller.quorum()));
        this.connections = new QuorumConnections(
                peers,
                inbound,
                new QuorumRoute(QuorumNode.LISTENER, REQUEST_MS, List.of()),
                () -> 0,
                Optional.of(new PortWatches(new SocketLoop(loop))));
        this.link = new ControllerLink(
                new SocketLoop(loop),
                () -> new Peers(loop, PeerSettings.defaults("link-" + id), new Random(id)),
                controller,
                id,
                connections::addressOf,
                PATIENCE_MS);
        this.server = new DispatchServer(QuorumNode.withVersions(forNodes(inbound), CLUSTER, id));
        this.clients =
                new DispatchServer(QuorumNode.withVersions(link.forwarding(List.of(createTopics())), CLUSTER, id));
        format();
    }

    private ApiHandler<?, ?> createTopics() {
        return new CreateTopicsHandler(
                controller,
                new MutationQuotas(BrokerConfigs.of(Map.of()), StateBudget.unlimited()),
                () -> BrokerConfigs.of(Map.of()));
    }

    private List<ApiHandler<?, ?>> forNodes(InboundRequests inbound) {
        List<ApiHandler<?, ?>> handlers = new ArrayList<>(QuorumNode.forMembers(inbound));
        handlers.addAll(List.of(
                new BrokerRegistrationHandler(controller),
                new BrokerHeartbeatHandler(controller),
                new AllocateProducerIdsHandler(controller),
                new AlterPartitionHandler(controller),
                new AssignReplicasToDirsHandler(controller),
                new ControllerRegistrationHandler(controller),
                createTopics()));
        handlers.add(new EnvelopeHandler(List.copyOf(handlers)));
        return handlers;
    }

    /**
     * Formats the folder for a new cluster. A voter does not start on an empty folder if the settings name other
     * voters.
     */
    private void format() throws IOException {
        try (FileChannel file = FileChannel.open(
                folder.resolve("bootstrap.checkpoint"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            new Checkpoint(0, 0, new Checkpoint.Header(0, Optional.empty()), bytes -> write(file, bytes)).finish();
        }
    }

    private static void write(FileChannel file, ByteBuffer bytes) {
        try {
            file.write(bytes);
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    /** Starts the node in a quorum of all these nodes. */
    public void start(List<ControllerNode> all) throws IOException {
        startWith(all.stream().map(ControllerNode::voter).toList(), ControllerSettings.Quorum.DEFAULTS);
    }

    private ControllerSettings.Voter voter() {
        return new ControllerSettings.Voter(id, "127.0.0.1", server.port());
    }

    private void startWith(List<ControllerSettings.Voter> voters, ControllerSettings.Quorum quorum) throws IOException {
        ControllerSettings settings = new ControllerSettings(
                id,
                CLUSTER,
                self.directoryId(),
                folder,
                List.of(new ListenerEndpoint(QuorumNode.LISTENER, "127.0.0.1", server.port(), (short) 0)),
                voters,
                quorum,
                new ControllerSettings.Sessions(SESSION_MS, true),
                500,
                ControllerSettings.Log.DEFAULTS,
                ControllerSettings.Snapshots.DEFAULTS,
                ControllerSettings.Elections.DEFAULTS);
        DecisionRules rules = new DecisionRules(
                id,
                1,
                (short) 1,
                new KnownConfigRules(BrokerConfigs.of(Map.of())),
                FeaturePolicy.CURRENT,
                TokenRules.DISABLED);
        opening.opened(ControllerStart.open(
                settings,
                new ControllerEnvironment(
                        new FileDisk(), System::currentTimeMillis, new Random(id), Runnable::run, rules, failure -> {
                            throw new AssertionError(failure);
                        }),
                connections));
        controller.addListener(
                new ControllerRegistrar(link, registration(settings.listeners().getFirst())));
    }

    private ControllerRegistration registration(ListenerEndpoint listener) {
        TreePMap<String, ListenerEndpoint> none = TreePMap.empty();
        return new ControllerRegistration(
                id,
                new Uuid(id, 9),
                false,
                none.plus(listener.listener(), listener),
                TreePMap.from(FeaturePolicy.CURRENT.supported()));
    }

    /** Starts a new cluster, with this node as its only voter. */
    void found() throws IOException {
        Files.delete(folder.resolve("bootstrap.checkpoint"));
        startWith(List.of(), ControllerSettings.Quorum.DEFAULTS);
    }

    /**
     * Starts this node with an empty folder, in the cluster that {@code first} has founded.
     *
     * @param joinsAsVoter whether the node makes itself a voter
     */
    void join(ControllerNode first, boolean joinsAsVoter) throws IOException {
        Files.delete(folder.resolve("bootstrap.checkpoint"));
        List<HostAndPort> servers = List.of(new HostAndPort("127.0.0.1", first.server.port()));
        startWith(List.of(), new ControllerSettings.Quorum(servers, joinsAsVoter, RaftTimeouts.DEFAULTS));
    }

    /** Asks this node to make {@code other} a voter. Returns the error. */
    ErrorCode add(ControllerNode other) throws Exception {
        AddRaftVoterRequest request = new AddRaftVoterRequest()
                .clusterId(CLUSTER)
                .voterId(other.id)
                .voterDirectoryId(other.self.directoryId())
                .listeners(List.of(new AddRaftVoterRequest.Listener()
                        .name(QuorumNode.LISTENER)
                        .host("127.0.0.1")
                        .port(other.server.port())));
        return ErrorCode.forCode(
                ask(ApiKey.ADD_RAFT_VOTER, request, AddRaftVoterResponse::read).errorCode());
    }

    /** Asks this node to remove {@code other} from the voters. Returns the error. */
    ErrorCode remove(ControllerNode other) throws Exception {
        RemoveRaftVoterRequest request = new RemoveRaftVoterRequest()
                .clusterId(CLUSTER)
                .voterId(other.id)
                .voterDirectoryId(other.self.directoryId());
        return ErrorCode.forCode(ask(ApiKey.REMOVE_RAFT_VOTER, request, RemoveRaftVoterResponse::read)
                .errorCode());
    }

    private <R> R ask(ApiKey api, ApiMessage request, PeerCall.ResponseReader<R> reader) throws Exception {
        CompletableFuture<Outcome<R>> outcome = new CompletableFuture<>();
        peers.call(
                new PeerAddress("127.0.0.1", server.port()),
                new PeerCall<>(api, api.versions(), version -> request, reader, 60_000),
                outcome::complete);
        return ((Outcome.Answered<R>) outcome.get()).response();
    }

    QuorumInfo info() {
        return controller.quorum();
    }

    /** The port for clients. */
    public int port() {
        return clients.port();
    }

    public boolean leads() {
        return controller.quorum().leaderId().equals(OptionalInt.of(id)) && committedOffset() > 0;
    }

    /** The offset of the last record in this node's metadata image. */
    long committedOffset() {
        return controller.image().applied().offset();
    }

    @Override
    public void close() throws Exception {
        controller.close();
        link.close();
        peers.close();
        clients.close();
        server.close();
        loops.shutdownGracefully(0, 30, TimeUnit.SECONDS).get();
    }
}
