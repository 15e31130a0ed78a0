package io.ottla.broker.api.security;

import io.ottla.broker.net.dispatch.ApiHandler;
import io.ottla.broker.net.dispatch.Permit;
import io.ottla.broker.net.dispatch.RequestContext;
import io.ottla.broker.net.dispatch.Responder;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.SaslHandshakeRequest;
import io.ottla.wire.message.SaslHandshakeResponse;
import java.util.Optional;

/**
 * SaslHandshake, versions 0 and 1: begins a login. {@code SaslLogin} answers the valid requests. This handler refuses
 * the rest, for example on a listener without logins.
 */
final class SaslHandshakeHandler implements ApiHandler<SaslHandshakeRequest, SaslHandshakeResponse> {

    @Override
    public ApiKey key() {
        return ApiKey.SASL_HANDSHAKE;
    }

    @Override
    public Permit<SaslHandshakeRequest, SaslHandshakeResponse> permit(
            RequestContext context, SaslHandshakeRequest request) {
        return Permit.whole();
    }

    @Override
    public void handle(
            RequestContext context, SaslHandshakeRequest request, Responder<SaslHandshakeResponse> responder) {
        responder.send(failed(ErrorCode.ILLEGAL_SASL_STATE));
    }

    @Override
    public Optional<SaslHandshakeResponse> failure(
            RequestContext context, SaslHandshakeRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    private static SaslHandshakeResponse failed(ErrorCode error) {
        return new SaslHandshakeResponse().errorCode(error.code());
    }
}
