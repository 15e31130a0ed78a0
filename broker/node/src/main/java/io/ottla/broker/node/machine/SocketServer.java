package io.ottla.broker.node.machine;

import io.ottla.broker.metrics.Metrics;
import io.ottla.broker.net.AddressQuota;
import io.ottla.broker.net.Answer;
import io.ottla.broker.net.BoundListener;
import io.ottla.broker.net.Crowd;
import io.ottla.broker.net.Exchange;
import io.ottla.broker.net.ListenAddress;
import io.ottla.broker.net.NetworkProbe;
import io.ottla.broker.net.NetworkServer;
import io.ottla.broker.net.Pipeline;
import io.ottla.broker.net.RequestHandler;
import io.ottla.broker.net.ResponseBody;
import io.ottla.broker.net.ServerSettings;
import io.ottla.broker.net.TrafficSource;
import io.ottla.broker.net.dispatch.Authorizer;
import io.ottla.broker.net.dispatch.Dispatcher;
import io.ottla.broker.net.dispatch.HandlerTable;
import io.ottla.broker.net.dispatch.RequestProbe;
import io.ottla.broker.net.dispatch.RequestQuota;
import io.ottla.broker.part.machine.Server;
import io.ottla.broker.part.machine.Threads;
import io.ottla.broker.peer.PeerLoop;
import io.ottla.broker.peer.SocketLoop;
import io.ottla.broker.refusal.Refusals;
import io.ottla.broker.shard.Shard;
import io.ottla.broker.shard.Shards;
import io.ottla.storage.budget.Sender;
import io.ottla.wire.api.ErrorCode;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A server with real sockets, which passes requests to a {@link Dispatcher}.
 *
 * <p>Requests that arrive together form a burst. Their handlers send messages to shards, which own the partitions. At
 * the end of the burst, the I/O loop itself runs these shards, except those that another thread is running. This is
 * faster than waking the threads of the shards.
 */
final class SocketServer implements Server, RequestHandler {
    /** While a shard has more queued messages than this, no requests are read. */
    private static final int SHARD_BACKLOG_MAX = Threads.SHARD_INBOX_CAPACITY / 2;

    /** A shard whose disk hangs must not take the threads of slow requests for good. */
    private static final Duration SHARD_PATIENCE = Duration.ofMillis(500);

    private final Optional<Shards> shards;
    private final Metrics metrics;
    private final NetworkServer server;
    private RequestProbe probe = RequestProbe.NONE;
    private volatile Dispatcher dispatcher;

    /** The dispatcher, unless requests are refused. */
    private volatile RequestHandler handler;

    SocketServer(List<ListenAddress> listeners, ServerSettings settings, Optional<Shards> shards, Metrics metrics)
            throws IOException {
        this.shards = shards;
        this.metrics = metrics;
        // Only clients are so many that they could take the files that the segments need.
        ServerSettings limited = shards.isPresent() ? OpenFiles.limitConnections(settings) : settings;
        this.server = NetworkServer.bind(listeners, limited, this, this::isBehind, metrics);
    }

    private boolean isBehind() {
        if (shards.isPresent()) {
            for (Shard shard : shards.get().all()) {
                if (shard.queuedMessages() > SHARD_BACKLOG_MAX) {
                    return true;
                }
            }
        }
        return false;
    }

    private void awaitShards() {
        shards.ifPresent(all -> all.awaitMessages(SHARD_PATIENCE));
    }

    @Override
    public List<BoundListener> listeners() {
        return server.listeners();
    }

    @Override
    public PeerLoop loop() {
        return new SocketLoop(server.loop(), server.buffers());
    }

    @Override
    public PeerLoop loop(int index) {
        return new SocketLoop(server.loop(index), server.buffers());
    }

    @Override
    public PeerLoop catchUpLoop(int index) {
        return new SocketLoop(server.catchUpLoop(index), server.buffers());
    }

    @Override
    public TrafficSource countTraffic() {
        return server.countTraffic();
    }

    @Override
    public void recordIn(Refusals refusals) {
        server.recordIn(refusals);
    }

    @Override
    public void reportTo(NetworkProbe network, RequestProbe requests) {
        server.reportTo(network);
        probe = requests;
    }

    @Override
    public void serve(HandlerTable handlers, Authorizer authorizer, RequestQuota quota) {
        dispatcher = new Dispatcher(handlers, authorizer, quota, metrics, probe, this::awaitShards);
        handler = dispatcher;
    }

    @Override
    public void refuseRequests(Optional<String> reason) {
        handler = reason.isEmpty() ? dispatcher : exchange -> exchange.answer(new Answer.Close(reason.get()));
    }

    @Override
    public void enforce(AddressQuota quota) {
        server.enforce(quota);
    }

    @Override
    public void accept() {
        server.accept();
    }

    @Override
    public void limit(ServerSettings.Connections connections) {
        server.limit(OpenFiles.limitConnections(connections));
    }

    @Override
    public Optional<Sender> largestHolder() {
        return server.largestHolder();
    }

    @Override
    public List<Crowd> crowds() {
        return server.crowds();
    }

    @Override
    public void drain(Duration patience) throws InterruptedException {
        server.drain(patience);
    }

    @Override
    public void close() {
        server.close();
    }

    @Override
    public void handle(Exchange exchange) {
        handler.handle(exchange);
    }

    @Override
    public Pipeline pipelineOf(int head) {
        return dispatcher.pipelineOf(head);
    }

    @Override
    public Optional<ResponseBody> refusal(Exchange exchange, ErrorCode error) {
        return dispatcher.refusal(exchange, error);
    }

    @Override
    public void beginBurst() {
        if (shards.isPresent()) {
            shards.get().burst().begin();
        }
    }

    @Override
    public void endBurst() {
        if (shards.isPresent()) {
            shards.get().burst().end();
        }
    }
}
