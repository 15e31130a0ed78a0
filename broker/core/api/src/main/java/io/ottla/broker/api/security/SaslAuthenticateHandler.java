package io.ottla.broker.api.security;

import io.ottla.broker.net.CertificateHandover;
import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.broker.peer.client.HandoverField;
import io.ottla.controller.access.Operation;
import io.ottla.controller.access.Standing;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ListenerEndpoint;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.SaslAuthenticateRequest;
import io.ottla.wire.message.SaslAuthenticateResponse;
import java.security.cert.CertificateException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * SaslAuthenticate, versions 0 to 2: a message of a login. While a client logs in, its listener answers these requests
 * itself. Requests outside of a login come here and are refused, unless they have a {@link HandoverField}.
 *
 * <p>To act for another user, a client needs {@code CLUSTER_ACTION} and {@code ALTER} on the cluster, and must be a broker
 * or a super user. The rights alone are not enough: with {@code allow.everyone.if.no.acl.found} each client may have them,
 * and could hand over a super user's certificate, which is no secret.
 */
final class SaslAuthenticateHandler implements ApiHandler<SaslAuthenticateRequest, SaslAuthenticateResponse> {
    private final Supplier<ClusterImage> images;

    SaslAuthenticateHandler(Supplier<ClusterImage> images) {
        this.images = images;
    }

    @Override
    public ApiKey key() {
        return ApiKey.SASL_AUTHENTICATE;
    }

    @Override
    public Permit<SaslAuthenticateRequest, SaslAuthenticateResponse> permit(
            RequestContext context, SaslAuthenticateRequest request) {
        return Permit.whole();
    }

    @Override
    public void handle(
            RequestContext context, SaslAuthenticateRequest request, Responder<SaslAuthenticateResponse> responder) {
        if (!HandoverField.isIn(request)) {
            responder.send(failed(ErrorCode.ILLEGAL_SASL_STATE, "No login was begun on this connection"));
        } else if (context.access().may(Operation.CLUSTER_ACTION)
                && context.access().may(Operation.ALTER)) {
            responder.offload(() -> responder.send(handOver(context, request)));
        } else {
            responder.send(failed(
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                    context.principal() + " needs ClusterAction and Alter on the cluster"));
        }
    }

    private SaslAuthenticateResponse handOver(RequestContext context, SaslAuthenticateRequest request) {
        Optional<CertificateHandover> handover =
                context.connection().attachments().find(CertificateHandover.class);
        if (handover.isEmpty()) {
            return failed(ErrorCode.SASL_AUTHENTICATION_FAILED, "no certificate names the client of this connection");
        }
        boolean isSuperUser =
                context.access().standing().filter(Standing::isSuperUser).isPresent();
        if (!isSuperUser
                && !handover.get().isOfBroker(hostsAt(context.connection().listenerName()))) {
            return failed(
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                    context.principal() + " is no super user, and its certificate names no broker's advertised host");
        }
        try {
            handover.get().begin(HandoverField.certificatesIn(request));
            return new SaslAuthenticateResponse();
        } catch (CertificateException e) {
            return failed(ErrorCode.SASL_AUTHENTICATION_FAILED, "the user is not accepted: " + e.getMessage());
        }
    }

    private List<String> hostsAt(String listener) {
        return images.get().nodes().brokers().values().stream()
                .flatMap(broker -> Stream.ofNullable(broker.listeners().get(listener)))
                .map(ListenerEndpoint::host)
                .toList();
    }

    @Override
    public Optional<SaslAuthenticateResponse> failure(
            RequestContext context, SaslAuthenticateRequest request, ErrorCode error) {
        return Optional.of(failed(error, null));
    }

    private static SaslAuthenticateResponse failed(ErrorCode error, String message) {
        return new SaslAuthenticateResponse().errorCode(error.code()).errorMessage(message);
    }
}
