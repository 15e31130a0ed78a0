package io.ottla.broker.node.simulation;

import io.ottla.broker.data.logs.Answered;
import io.ottla.broker.net.AddressQuota;
import io.ottla.broker.net.BoundListener;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.Crowd;
import io.ottla.broker.net.ListenAddress;
import io.ottla.broker.net.NetworkProbe;
import io.ottla.broker.net.ServerSettings;
import io.ottla.broker.net.SimulatedPlaces;
import io.ottla.broker.net.dispatch.Access;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.PermittedCall;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.RequestProbe;
import io.ottla.broker.net.dispatch.RequestQuota;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.net.session.Principal;
import io.ottla.broker.part.machine.Server;
import io.ottla.broker.peer.PeerLoop;
import io.ottla.broker.refusal.Refusals;
import io.ottla.storage.budget.Sender;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.WireReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The listener of a simulated node for clients and brokers, or its listener for the quorum. */
final class SimulatedListener implements Server {
    private static final InetSocketAddress ANYWHERE = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

    private final SimulatedProcess process;
    private final SimulatedPort port;
    private final List<BoundListener> bound;
    private final SimulatedLoop loop;
    private final ReceivedRequests requests;
    private final Map<Object, ConnectionInfo> connections = new HashMap<>();
    private Optional<SimulatedPlaces> places = Optional.empty();
    private HandlerTable handlers;
    private Optional<String> refusal = Optional.empty();

    SimulatedListener(SimulatedProcess process, SimulatedPort port, List<ListenAddress> addresses, int memoryBytes) {
        this.process = process;
        this.port = port;
        this.bound = addresses.stream()
                .map(one -> new BoundListener(one.name(), InetSocketAddress.createUnresolved(one.host(), one.port())))
                .toList();
        TaskQueue tasks = process.threads().newQueue();
        this.loop = new SimulatedLoop(process, tasks, port.address);
        this.requests = new ReceivedRequests(process, tasks, memoryBytes, this::handle);
        port.bind();
    }

    void receive(SentRequest request) {
        if (isAdmitted(request.connection())) {
            requests.add(request);
            process.wake();
        }
    }

    /** From now on, new connections of other nodes need a place. The simulated clients count as connected. */
    void admitBy(SimulatedPlaces given) {
        places = Optional.of(given);
    }

    private boolean isAdmitted(Object connection) {
        if (places.isEmpty()
                || connections.containsKey(connection)
                || !(connection instanceof SimulatedConnections node)) {
            return true;
        }
        boolean isServed = places.get().connect(node.clientId, process.steadyMs());
        if (isServed) {
            infoOf(connection);
        }
        return isServed;
    }

    /** Handles a request whose client does not read. The response keeps its files until {@link SentRecords#read}. */
    Answered<ApiMessage> answerUnread(ApiKey api, int version, ApiMessage body) {
        Answered<ApiMessage> answer = new Answered<>(version);
        loop.arrive(() -> handle(new SentRequest(answer, api, version, body, response -> {}, () -> {}), answer));
        return answer;
    }

    /** Tells the node that a client has closed its connection. */
    void disconnect(Object connection) {
        loop.execute(() -> infoOf(connection).attachments().closed());
        process.wake();
    }

    private ConnectionInfo infoOf(Object connection) {
        return connections.computeIfAbsent(
                connection,
                any -> new ConnectionInfo(connections.size(), bound.getFirst().name(), ANYWHERE, ANYWHERE));
    }

    @SuppressWarnings("unchecked")
    private void handle(SentRequest request, Responder<ApiMessage> responder) {
        if (refusal.isPresent()) {
            responder.closeConnection(refusal.get());
            return;
        }
        RequestContext context = new RequestContext(
                infoOf(request.connection()),
                Principal.ANONYMOUS,
                (short) request.version(),
                1,
                "simulated",
                100,
                process.nowMs(),
                Access.UNLIMITED);
        var handler = (ApiHandler<ApiMessage, ApiMessage>) handlers.find(request.api());
        // An envelope is opened as it is read.
        ApiMessage body = request.api() == ApiKey.ENVELOPE
                ? handler.read(new WireReader(Encoder.encode(request.body(), request.version())), request.version())
                : request.body();
        PermittedCall.handle(handler, context, body, responder);
    }

    @Override
    public List<BoundListener> listeners() {
        return bound;
    }

    @Override
    public PeerLoop loop() {
        return loop;
    }

    @Override
    public void serve(HandlerTable table, Authorizer authorizer, RequestQuota quota) {
        handlers = table;
    }

    @Override
    public void recordIn(Refusals refusals) {}

    @Override
    public void reportTo(NetworkProbe network, RequestProbe requests) {}

    @Override
    public void refuseRequests(Optional<String> reason) {
        refusal = reason;
    }

    @Override
    public void accept() {
        port.accept(this);
    }

    @Override
    public void enforce(AddressQuota quota) {
        // The simulation sets no quotas.
    }

    @Override
    public void limit(ServerSettings.Connections limits) {
        // There are few connections.
    }

    @Override
    public Optional<Sender> largestHolder() {
        return Optional.empty();
    }

    @Override
    public List<Crowd> crowds() {
        return List.of();
    }

    @Override
    public void drain(Duration patience) {
        if (!process.hasEnded()) {
            port.close();
            requests.breakUnread();
            process.threads().main.await(requests::areAnswered, patience.toMillis());
        }
    }

    @Override
    public void close() {
        if (!process.hasEnded()) {
            reset();
        }
    }

    /** Closes the port and all connections, as the kernel does for a process that has ended. */
    void reset() {
        port.close();
        requests.breakAll();
    }
}
