package io.ottla.broker.peer.client;

import io.ottla.broker.peer.PeerCall;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.io.ApiMessage;
import java.io.IOException;

/** Sends requests to brokers, and waits for the answers. Never called on an I/O loop or a shard. */
public interface BrokerCalls {
    /**
     * Sends a request that changes nothing, in the newest version that both sides know.
     *
     * @throws IOException when the broker cannot be reached or does not answer
     */
    <R> R ask(int brokerId, ApiKey api, ApiMessage request, PeerCall.ResponseReader<R> body) throws IOException;
}
