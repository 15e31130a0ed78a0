package io.ottla.broker.peer.client;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.shard.Waiting;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.IntFunction;

/**
 * Asks brokers in the name of this node, with its certificate and its login. Any thread that may block can use it.
 * It needs the id of a broker, or {@link #preferring}.
 *
 * @param addresses finds a broker's listener for other brokers
 * @param timeoutMs the longest wait for an answer, connecting included
 */
public record NodeClient(PeerCalls peers, IntFunction<Optional<PeerAddress>> addresses, int timeoutMs, Waiting waiting)
        implements BrokerCalls {
    /** For a thread that runs in no simulation. */
    public NodeClient(PeerCalls peers, IntFunction<Optional<PeerAddress>> addresses, int timeoutMs) {
        this(peers, addresses, timeoutMs, (told, patienceMs) -> told.join());
    }

    @Override
    public ApiMessage send(int id, Call call) throws IOException {
        PeerAddress address =
                addresses.apply(id).orElseThrow(() -> new IOException("broker " + id + " is not registered"));
        String problem = "broker " + id + " does not respond to " + call.api().apiName();
        CompletableFuture<Outcome<ApiMessage>> told = new CompletableFuture<>();
        peers.call(
                address,
                new PeerCall<>(call.api(), call.api().versions(), call.request(), call::readAnswer, timeoutMs),
                told::complete);
        try {
            waiting.await(told, timeoutMs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(problem, e);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException(problem, e);
        }
        if (told.join() instanceof Outcome.Answered<ApiMessage> answered) {
            return answered.response();
        }
        throw new IOException(problem + ": " + told.join());
    }
}
