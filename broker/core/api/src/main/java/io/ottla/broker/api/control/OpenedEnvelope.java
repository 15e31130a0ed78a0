package io.ottla.broker.api.control;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.WireWriter;
import io.ottla.wire.message.EnvelopeRequest;

/**
 * An Envelope request with its decoded content. {@link #write} writes only the envelope, which already has the content
 * as bytes.
 */
record OpenedEnvelope(EnvelopeRequest envelope, Content content) implements ApiMessage {

    sealed interface Content {}

    /** The request of a client. */
    record ClientRequest<Q extends ApiMessage, R extends ApiMessage>(
            ApiHandler<Q, R> handler, RequestHeader header, int requestBytes, Q request) implements Content {}

    /** A request that this node cannot handle. */
    record Refused(ErrorCode error) implements Content {}

    @Override
    public short apiKey() {
        return envelope.apiKey();
    }

    @Override
    public int size(int version) {
        return envelope.size(version);
    }

    @Override
    public void write(WireWriter out, int version) {
        envelope.write(out, version);
    }

    @Override
    public int lowestVersion() {
        return envelope.lowestVersion();
    }

    @Override
    public int highestVersion() {
        return envelope.highestVersion();
    }
}
