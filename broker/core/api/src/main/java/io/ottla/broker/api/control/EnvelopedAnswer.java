package io.ottla.broker.api.control;

import io.ottla.broker.control.link.NotController;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.ResponseHeader;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.message.EnvelopeResponse;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletionStage;

/**
 * Answers a client's request that a broker has forwarded to this node in an Envelope. The answer, with its header, goes
 * back in the Envelope's response. If the answer tells that this node is not the active controller, the response
 * carries only NOT_CONTROLLER.
 */
final class EnvelopedAnswer<R extends ApiMessage> implements Responder<R> {
    private final ApiHandler<?, R> handler;
    private final RequestContext context;
    private final Responder<EnvelopeResponse> envelope;

    EnvelopedAnswer(ApiHandler<?, R> handler, RequestContext context, Responder<EnvelopeResponse> envelope) {
        this.handler = handler;
        this.context = context;
        this.envelope = envelope;
    }

    @Override
    public void offload(Runnable work) {
        envelope.offload(work);
    }

    @Override
    public void offloadAfter(CompletionStage<?> ready, Runnable work) {
        envelope.offloadAfter(ready, work);
    }

    @Override
    public void send(R response) {
        envelope.send(
                NotController.isSaidBy(response, handler)
                        ? EnvelopeHandler.failed(ErrorCode.NOT_CONTROLLER)
                        : new EnvelopeResponse().responseData(encode(response)));
    }

    private ByteBuffer encode(R response) {
        int version = context.apiVersion();
        ResponseHeader header = new ResponseHeader().correlationId(context.correlationId());
        return Encoder.encode(header, HeaderVersions.response(handler.key(), version), response, version)
                .bytes();
    }

    /** Sends the answer at once, since the forwarding broker throttles its client itself. */
    @Override
    public void sendThrottled(R response, int throttleTimeMs) {
        send(response);
    }

    @Override
    public void sendNothingThrottled(int throttleTimeMs) {
        fail(new IllegalStateException(handler.key() + " has no response"));
    }

    /** After this error, the forwarding broker closes the client's connection. */
    @Override
    public void closeConnection(String why) {
        envelope.send(EnvelopeHandler.failed(ErrorCode.UNSUPPORTED_VERSION));
    }

    @Override
    public void fail(Throwable cause) {
        envelope.fail(cause);
    }
}
