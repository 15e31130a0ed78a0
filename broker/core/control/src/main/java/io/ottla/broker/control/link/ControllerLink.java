package io.ottla.broker.control.link;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.PeerLoop;
import io.ottla.broker.security.audit.Actor;
import io.ottla.broker.security.audit.AuditedController;
import io.ottla.controller.ActiveController;
import io.ottla.controller.CommandReply;
import io.ottla.controller.Controller;
import io.ottla.controller.decide.AllocateProducerIds;
import io.ottla.controller.decide.ApiError;
import io.ottla.controller.decide.BrokerHeartbeat;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.CreateTopics;
import io.ottla.controller.decide.IncrementalAlterConfigs;
import io.ottla.controller.decide.RegisterBroker;
import io.ottla.controller.decide.RegisterController;
import io.ottla.controller.decide.partition.AlterPartition;
import io.ottla.controller.decide.partition.AssignReplicasToDirs;
import io.ottla.controller.decide.partition.ReportLogs;
import io.ottla.controller.image.ConfigResource;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.api.VersionRange;
import io.ottla.wire.io.ApiMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Sends requests to the active controller, on this node or another one. Retries each request until a controller decides
 * it or its time is up. The active controller may change meanwhile. Any thread may call this class.
 */
public final class ControllerLink implements BrokerCommands, AutoCloseable {
    /** The timeout of commands for which a client may wait. Clients themselves time out after 30 s by default. */
    private static final int AWAITED_MS = 15_000;

    /** A partition has no leader until its logs are reported. A lost report is repeated within an election's shortest wait. */
    private static final int REPORT_MS = 5_000;

    private final Controller own;
    private final PeerCalls peers;

    /** A connection answers in order, and the answer to a client's request may take longer than a short session. */
    private final PeerCalls heartbeatPeers;

    private final ClientLanes lanes;
    private final int heartbeatMs;
    private final KnownController active;
    private final ControllerRequests requests;
    private final NewTopicWait newTopics;

    /**
     * @param loop retries open requests and times them out; it may be the event loop of the connections
     * @param connections returns new connections: a request must not wait behind a fetch of the metadata log
     * @param own this node's controller, which knows the leader, and decides the requests while this node leads
     * @param nodeId this node
     * @param addresses returns the address of a controller by its id, if it is known
     * @param heartbeatMs the timeout of a registration or a heartbeat. Half of the session timeout leaves time for a
     *     second try
     */
    public ControllerLink(
            PeerLoop loop,
            Supplier<PeerCalls> connections,
            Controller own,
            int nodeId,
            IntFunction<Optional<PeerAddress>> addresses,
            int heartbeatMs) {
        this.own = own;
        this.peers = connections.get();
        this.heartbeatPeers = connections.get();
        this.lanes = new ClientLanes(peers, connections);
        this.heartbeatMs = heartbeatMs;
        this.active = new KnownController(peers, () -> ActiveNode.of(own.quorum(), nodeId, addresses));
        this.requests = new ControllerRequests(loop, active::now);
        this.newTopics = new NewTopicWait(loop, name -> own.image().topics().topic(name) != null);
    }

    /** Keeps the requests of clients from waiting for each other, for a cluster whose plug-ins may be slow. */
    public void separateClients() {
        lanes.separate();
    }

    @Override
    public void register(RegisterBroker command, CommandReply<Long> reply) {
        begin(command, timeoutMs -> CommandMessages.registration(command, timeoutMs), reply, heartbeatMs);
    }

    @Override
    public void heartbeat(BrokerHeartbeat command, CommandReply<BrokerHeartbeat.Reply> reply) {
        begin(command, timeoutMs -> CommandMessages.heartbeat(command, timeoutMs), reply, heartbeatMs);
    }

    @Override
    public void allocateProducerIds(AllocateProducerIds command, CommandReply<AllocateProducerIds.Block> reply) {
        begin(command, timeoutMs -> CommandMessages.producerIds(command, timeoutMs), reply, AWAITED_MS);
    }

    @Override
    public void createTopics(CreateTopics command, CommandReply<List<CreateTopics.Outcome>> reply) {
        begin(
                command,
                timeoutMs -> CommandMessages.newTopics(command, timeoutMs),
                newTopics.before(command, reply),
                AWAITED_MS);
    }

    @Override
    public void alterPartition(AlterPartition command, CommandReply<List<AlterPartition.Outcome>> reply) {
        begin(command, timeoutMs -> PartitionMessages.inSyncReplicas(command, timeoutMs), reply, AWAITED_MS);
    }

    @Override
    public void alterConfigs(
            IncrementalAlterConfigs command, CommandReply<Map<ConfigResource, Optional<ApiError>>> reply) {
        begin(command, timeoutMs -> ConfigMessages.call(command, timeoutMs), reply, AWAITED_MS);
    }

    @Override
    public void reportLogs(ReportLogs command, CommandReply<ReportLogs.Done> reply) {
        begin(command, timeoutMs -> LogReportMessages.call(command, timeoutMs), reply, REPORT_MS);
    }

    @Override
    public void assignReplicasToDirs(AssignReplicasToDirs command, CommandReply<List<ErrorCode>> reply) {
        begin(command, timeoutMs -> PartitionMessages.directories(command, timeoutMs), reply, AWAITED_MS);
    }

    void registerController(RegisterController command, CommandReply<Boolean> reply) {
        begin(
                command,
                timeoutMs -> CommandMessages.controllerRegistration(command.registration(), timeoutMs),
                reply,
                RequestTimeout.LONGEST_MS);
    }

    private <R> void begin(
            Command<R> command,
            IntFunction<PeerCall<Consumer<CommandReply<R>>>> message,
            CommandReply<R> reply,
            int timeoutMs) {
        PeerCalls way = command instanceof BrokerHeartbeat
                ? heartbeatPeers
                : command instanceof CreateTopics ? lanes.of(command) : peers;
        // A controller on another node gets these two as admin requests, and logs them.
        boolean isAudited = command instanceof CreateTopics || command instanceof IncrementalAlterConfigs;
        ActiveController here = isAudited ? new AuditedController(own, Actor.THIS_NODE) : own;
        requests.begin(new CommandRequest<>(way, decided -> here.submit(command, decided), message, reply), timeoutMs);
    }

    /**
     * Returns the handlers for the clients' listeners. Requests that only the active controller can decide are
     * forwarded to it.
     *
     * @param handlers the same handlers, but without forwarding
     */
    public List<ApiHandler<?, ?>> forwarding(List<ApiHandler<?, ?>> handlers) {
        List<ApiHandler<?, ?>> forwarding = new ArrayList<>();
        for (ApiHandler<?, ?> handler : handlers) {
            forwarding.add(ForwardedApis.isForwarded(handler.key()) ? forwarding(handler) : handler);
        }
        return forwarding;
    }

    private <Q extends ApiMessage, R extends ApiMessage> ApiHandler<Q, R> forwarding(ApiHandler<Q, R> handler) {
        return new ForwardingHandler<>(handler, lanes, requests, newTopics);
    }

    /**
     * Returns the versions of an API that clients may use now. Versions of a forwarded API are left out if
     * the active controller is known to lack them.
     *
     * @param own the versions that this broker has
     */
    public VersionRange offered(ApiKey key, VersionRange own) {
        return ForwardedApis.isForwarded(key) ? active.common(key, own) : own;
    }

    /** Refuses all open and later requests with REQUEST_TIMED_OUT, and closes the connections. */
    @Override
    public void close() {
        requests.close();
        peers.close();
        heartbeatPeers.close();
        lanes.close();
    }
}
