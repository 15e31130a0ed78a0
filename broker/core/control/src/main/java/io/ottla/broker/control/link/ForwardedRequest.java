package io.ottla.broker.control.link;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.PermittedCall;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.peer.Outcome;
import io.ottla.broker.peer.PeerAddress;
import io.ottla.broker.peer.PeerCall;
import io.ottla.broker.peer.PeerCalls;
import io.ottla.broker.peer.Refusal;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.header.ResponseHeader;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.Encoder;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ApiMessages;
import io.ottla.wire.message.EnvelopeRequest;
import io.ottla.wire.message.EnvelopeResponse;
import java.nio.ByteBuffer;

/**
 * A client's request for the active controller. If this node leads the quorum, it handles the request itself. Otherwise
 * it sends the request to the leader in an Envelope (KIP-590). Used on the event loop of {@link ControllerRequests}.
 */
final class ForwardedRequest<Q extends ApiMessage, R extends ApiMessage> implements ControllerRequest {
    private final PeerCalls peers;
    private final ApiHandler<Q, R> handler;
    private final RequestContext context;
    private final ByteBuffer principal;
    private final Q request;
    private final Responder<R> responder;

    ForwardedRequest(
            PeerCalls peers, ApiHandler<Q, R> handler, RequestContext context, Q request, Responder<R> responder) {
        this.peers = peers;
        this.handler = handler;
        this.context = context;
        // The event loop must not wait for a principal builder.
        this.principal = PrincipalBytes.write(context.principal());
        this.request = request;
        this.responder = responder;
    }

    @Override
    public void send(ActiveNode to, int timeoutMs, Attempt attempt) {
        if (to.address().isEmpty()) {
            PermittedCall.handle(handler, context, ownRequest(), new OwnAnswer<>(handler, responder, attempt));
        } else {
            peers.call(
                    to.address().get(),
                    envelope(timeoutMs),
                    outcome -> ended(to.address().get(), outcome, attempt));
        }
    }

    /**
     * The request for this node's own controller. The client's rights are checked again, because they may have changed
     * while the request waited for a leader. This check may remove items from the request. So each attempt gets a copy.
     */
    private Q ownRequest() {
        int version = context.apiVersion();
        return context.access().isUnlimited()
                ? request
                : handler.read(new WireReader(Encoder.encode(request, version), Integer.MAX_VALUE), version);
    }

    private PeerCall<EnvelopeResponse> envelope(int timeoutMs) {
        int version = context.apiVersion();
        RequestHeader header = new RequestHeader()
                .requestApiKey(handler.key().id())
                .requestApiVersion(context.apiVersion())
                .correlationId(context.correlationId())
                .clientId(context.clientId());
        ByteBuffer data = Encoder.encode(header, HeaderVersions.request(handler.key(), version), request, version)
                .bytes();
        EnvelopeRequest envelope = new EnvelopeRequest()
                .requestData(data)
                .requestPrincipal(principal.duplicate())
                .clientHostAddress(ByteBuffer.wrap(
                        context.connection().remote().getAddress().getAddress()))
                .unknownTaggedFields(UserGroupsField.of(context.principal().groups()));
        return new PeerCall<>(
                ApiKey.ENVELOPE, ApiKey.ENVELOPE.versions(), any -> envelope, EnvelopeResponse::read, timeoutMs);
    }

    private void ended(PeerAddress asked, Outcome<EnvelopeResponse> outcome, Attempt attempt) {
        if (outcome instanceof Outcome.Answered<EnvelopeResponse> answered) {
            answered(asked, answered.response(), attempt);
        } else if (outcome instanceof Outcome.Refused<EnvelopeResponse> refused
                && refused.refusal().cause() == Refusal.Cause.UNSUPPORTED_VERSION) {
            attempt.answered(() -> refuse(ErrorCode.UNKNOWN_SERVER_ERROR));
        } else {
            attempt.failed();
        }
    }

    /**
     * Reads the envelope's answer. If the controller lacks the request's version, the client's connection is closed, as
     * in Kafka: the client then asks for the versions again.
     */
    private void answered(PeerAddress asked, EnvelopeResponse envelope, Attempt attempt) {
        ErrorCode error = ErrorCode.forCode(envelope.errorCode());
        if (error == ErrorCode.NOT_CONTROLLER) {
            peers.lookAgain(asked);
            attempt.failed();
        } else if (error == ErrorCode.UNSUPPORTED_VERSION) {
            attempt.answered(() -> responder.closeConnection(
                    "the active controller lacks version " + context.apiVersion() + " of " + handler.key()));
        } else if (error == ErrorCode.POLICY_VIOLATION) {
            // The request is too large for the controller's heap.
            attempt.answered(() -> refuse(error));
        } else if (error == ErrorCode.NONE && envelope.responseData() != null) {
            attempt.answered(() -> pass(envelope.responseData()));
        } else {
            attempt.answered(() ->
                    responder.fail(new IllegalStateException("the active controller refused the envelope: " + error)));
        }
    }

    private void pass(ByteBuffer data) {
        R response;
        try {
            response = read(data);
        } catch (MalformedMessage e) {
            responder.fail(e);
            return;
        }
        responder.relay(response);
    }

    /** The cast is right, since each API has one type of response. */
    @SuppressWarnings("unchecked")
    private R read(ByteBuffer data) {
        int version = context.apiVersion();
        WireReader in = new WireReader(data);
        ResponseHeader header = ResponseHeader.read(in, HeaderVersions.response(handler.key(), version));
        if (header.correlationId() != context.correlationId()) {
            throw new MalformedMessage("the envelope has the response to another request");
        }
        return (R) ApiMessages.readResponse(handler.key().id(), in, version);
    }

    @Override
    public void giveUp() {
        refuse(ErrorCode.REQUEST_TIMED_OUT);
    }

    private void refuse(ErrorCode error) {
        handler.failure(context, request, error)
                .ifPresentOrElse(
                        responder::send, () -> responder.closeConnection("no controller has responded: " + error));
    }
}
