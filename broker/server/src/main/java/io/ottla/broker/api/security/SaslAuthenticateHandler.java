package io.ottla.broker.api.security;

import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.dispatch.Permit;
import io.ottla.broker.dispatch.RequestContext;
import io.ottla.broker.dispatch.Responder;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.SaslAuthenticateRequest;
import io.ottla.wire.message.SaslAuthenticateResponse;
import java.util.Optional;

/**
 * SaslAuthenticate, versions 0 to 2: a message of a login. While a client logs in, its listener answers these requests
 * itself. Requests outside of a login come here and are refused.
 */
final class SaslAuthenticateHandler implements ApiHandler<SaslAuthenticateRequest, SaslAuthenticateResponse> {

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
        responder.send(failed(ErrorCode.ILLEGAL_SASL_STATE, "No login was begun on this connection"));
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
