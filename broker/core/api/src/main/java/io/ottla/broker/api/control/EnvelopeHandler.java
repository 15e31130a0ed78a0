package io.ottla.broker.api.control;

import io.ottla.broker.api.control.OpenedEnvelope.ClientRequest;
import io.ottla.broker.api.control.OpenedEnvelope.Refused;
import io.ottla.broker.control.link.ForwardedApis;
import io.ottla.broker.control.link.PrincipalBytes;
import io.ottla.broker.control.link.UserGroupsField;
import io.ottla.broker.net.Attachments;
import io.ottla.broker.net.ConnectionInfo;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.ElementCost;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.PermittedCall;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.net.session.Principal;
import io.ottla.controller.access.Operation;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.header.HeaderVersions;
import io.ottla.wire.header.RequestHeader;
import io.ottla.wire.header.RequestPrefix;
import io.ottla.wire.io.ApiMessage;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.io.TooManyElements;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.EnvelopeRequest;
import io.ottla.wire.message.EnvelopeResponse;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Envelope, version 0 (KIP-590): handles a client's request that a broker has forwarded. The client gets the same
 * answer as if it had asked this node. Offered on the controllers' listener.
 *
 * <p>Two errors of the envelope tell the broker how to go on. After NOT_CONTROLLER, it looks for the active controller
 * again. After UNSUPPORTED_VERSION, it closes the client's connection.
 */
public final class EnvelopeHandler implements ApiHandler<OpenedEnvelope, EnvelopeResponse> {
    private final Map<ApiKey, ApiHandler<?, ?>> handlers = new EnumMap<>(ApiKey.class);

    /** @param offered other handlers of the controllers' listener; only those for forwarded APIs are used */
    public EnvelopeHandler(List<? extends ApiHandler<?, ?>> offered) {
        for (ApiHandler<?, ?> handler : offered) {
            if (ForwardedApis.isForwarded(handler.key())) {
                handlers.put(handler.key(), handler);
            }
        }
    }

    @Override
    public ApiKey key() {
        return ApiKey.ENVELOPE;
    }

    @Override
    public Permit<OpenedEnvelope, EnvelopeResponse> permit(RequestContext context, OpenedEnvelope request) {
        return Permit.cluster(context, Operation.CLUSTER_ACTION);
    }

    /** Reads the envelope and the client's request in it. Both count towards the limit on the heap for requests. */
    @Override
    public OpenedEnvelope read(WireReader body, int version) {
        EnvelopeRequest envelope = EnvelopeRequest.read(body, version);
        try {
            return new OpenedEnvelope(envelope, open(envelope.requestData(), body));
        } catch (TooManyElements e) {
            // The dispatcher logs the limit, and refuses the whole envelope.
            throw e;
        } catch (MalformedMessage e) {
            return new OpenedEnvelope(envelope, new Refused(ErrorCode.UNSUPPORTED_VERSION));
        }
    }

    private OpenedEnvelope.Content open(ByteBuffer data, WireReader body) {
        int requestBytes = data.remaining();
        RequestPrefix prefix = RequestPrefix.peek(data);
        ApiKey key = ApiKey.find(prefix.apiKey());
        ApiHandler<?, ?> handler = key == null ? null : handlers.get(key);
        if (key != null && !ForwardedApis.isForwarded(key)) {
            return new Refused(ErrorCode.INVALID_REQUEST);
        }
        if (handler == null || !handler.versions().contains(prefix.apiVersion())) {
            return new Refused(ErrorCode.UNSUPPORTED_VERSION);
        }
        WireReader in = new WireReader(data, body.costLeft(), ElementCost.of(key));
        RequestHeader header = RequestHeader.read(in, HeaderVersions.request(key, prefix.apiVersion()));
        OpenedEnvelope.Content content = read(handler, header, requestBytes, in);
        body.addCost(in.cost());
        return content;
    }

    private static <Q extends ApiMessage, R extends ApiMessage> ClientRequest<Q, R> read(
            ApiHandler<Q, R> handler, RequestHeader header, int requestBytes, WireReader in) {
        return new ClientRequest<>(handler, header, requestBytes, handler.read(in, header.requestApiVersion()));
    }

    @Override
    public void handle(RequestContext context, OpenedEnvelope request, Responder<EnvelopeResponse> responder) {
        Optional<Principal> principal = principal(
                        context.principal(), request.envelope().requestPrincipal())
                .flatMap(user -> UserGroupsField.in(request.envelope()).map(user::in));
        Optional<InetAddress> client = address(request.envelope().clientHostAddress());
        if (principal.isEmpty()) {
            responder.send(failed(ErrorCode.PRINCIPAL_DESERIALIZATION_FAILURE));
        } else if (client.isEmpty()) {
            responder.send(failed(ErrorCode.INVALID_REQUEST));
        } else {
            switch (request.content()) {
                case ClientRequest<?, ?> content ->
                    handle(content, new Sender(context, principal.get(), client.get()), responder);
                case Refused refused -> responder.send(failed(refused.error()));
            }
        }
    }

    /** Decodes the client's principal. If the listener has a principal builder, the broker's principal leads to it. */
    private static Optional<Principal> principal(Principal broker, ByteBuffer bytes) {
        if (bytes != null && broker.origin().isPresent()) {
            return broker.origin().get().read(bytes);
        }
        try {
            return Optional.ofNullable(bytes).map(PrincipalBytes::read);
        } catch (MalformedMessage e) {
            return Optional.empty();
        }
    }

    private static Optional<InetAddress> address(ByteBuffer bytes) {
        byte[] address = new byte[bytes.remaining()];
        bytes.duplicate().get(address);
        try {
            return Optional.of(InetAddress.getByAddress(address));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }

    private static <Q extends ApiMessage, R extends ApiMessage> void handle(
            ClientRequest<Q, R> client, Sender sender, Responder<EnvelopeResponse> responder) {
        ApiHandler<Q, R> handler = client.handler();
        RequestContext context = sender.context(client.header(), client.requestBytes());
        EnvelopedAnswer<R> answer = new EnvelopedAnswer<>(handler, context, responder);
        PermittedCall.handle(handler, context, client.request(), answer);
    }

    static EnvelopeResponse failed(ErrorCode error) {
        return new EnvelopeResponse().errorCode(error.code());
    }

    @Override
    public Optional<EnvelopeResponse> failure(RequestContext context, OpenedEnvelope request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    /** The client that sent a request, and the context of the envelope around that request. */
    private record Sender(RequestContext envelope, Principal principal, InetAddress client) {

        /** Returns the context of the client's request. The client's port is unknown, and so 0. */
        RequestContext context(RequestHeader header, int requestBytes) {
            ConnectionInfo broker = envelope.connection();
            return new RequestContext(
                    new ConnectionInfo(
                            broker.id(),
                            broker.listenerName(),
                            broker.local(),
                            new InetSocketAddress(client, 0),
                            broker.attachments()
                                    .refusals()
                                    .map(record -> new Attachments(record, ""))
                                    .orElseGet(Attachments::new)),
                    principal,
                    header.requestApiVersion(),
                    header.correlationId(),
                    header.clientId() == null ? "" : header.clientId(),
                    requestBytes,
                    envelope.receivedAtMs(),
                    envelope.access().of(principal, client, header));
        }
    }
}
