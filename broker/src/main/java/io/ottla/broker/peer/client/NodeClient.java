package io.ottla.broker.peer.client;

import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/**
 * Asks other brokers in the name of this node, with its certificate and its login. Any thread that may block can use it.
 *
 * @param addresses finds a broker's listener for other brokers
 * @param timeoutMs the longest wait for an answer, connecting included
 */
public record NodeClient(PeerCalls peers, IntFunction<Optional<PeerAddress>> addresses, int timeoutMs)
        implements BrokerCalls {
    @Override
    public <R> R ask(int brokerId, ApiKey api, ApiMessage request, PeerCall.ResponseReader<R> body) throws IOException {
        PeerAddress address = addresses
                .apply(brokerId)
                .orElseThrow(() -> new IOException("broker " + brokerId + " is not registered"));
        CompletableFuture<Outcome<R>> told = new CompletableFuture<>();
        peers.call(address, new PeerCall<>(api, api.versions(), version -> request, body, timeoutMs), told::complete);
        Outcome<R> outcome = told.join();
        if (outcome instanceof Outcome.Answered<R> answered) {
            return answered.response();
        }
        throw new IOException("broker " + brokerId + " does not answer " + api.apiName() + ": " + outcome);
    }
}
