package io.ottla.broker.api.security;

import io.ottla.broker.api.ControllerAnswer;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.dispatch.Permit;
import io.ottla.broker.dispatch.RequestContext;
import io.ottla.broker.dispatch.Responder;
import io.ottla.controller.ActiveController;
import io.ottla.controller.decide.token.RenewDelegationToken;
import io.ottla.controller.image.OctetString;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.RenewDelegationTokenRequest;
import io.ottla.wire.message.RenewDelegationTokenResponse;
import java.util.Optional;

/**
 * RenewDelegationToken, versions 1 and 2: sets a later time of expiry for a delegation token (KIP-48). Clients log in
 * with such tokens.
 */
public final class RenewDelegationTokenHandler
        implements ApiHandler<RenewDelegationTokenRequest, RenewDelegationTokenResponse> {
    private final ActiveController controller;

    public RenewDelegationTokenHandler(ActiveController controller) {
        this.controller = controller;
    }

    @Override
    public ApiKey key() {
        return ApiKey.RENEW_DELEGATION_TOKEN;
    }

    /** The controller checks that the client is the owner or a renewer of the token. */
    @Override
    public Permit<RenewDelegationTokenRequest, RenewDelegationTokenResponse> permit(
            RequestContext context, RenewDelegationTokenRequest request) {
        return Permit.whole();
    }

    @Override
    public RenewDelegationTokenRequest read(WireReader body, int version) {
        return RenewDelegationTokenRequest.read(body, version);
    }

    @Override
    public ErrorCode refusal(RequestContext context, RenewDelegationTokenRequest request) {
        return TokenRequests.refusal(context.principal());
    }

    @Override
    public void handle(
            RequestContext context,
            RenewDelegationTokenRequest request,
            Responder<RenewDelegationTokenResponse> responder) {
        controller.submit(
                new RenewDelegationToken(
                        OctetString.copyOf(request.hmac()), context.principal().toString(), request.renewPeriodMs()),
                new ControllerAnswer<>(
                        responder,
                        endMs -> new RenewDelegationTokenResponse().expiryTimestampMs(endMs),
                        error -> failed(error.code())));
    }

    @Override
    public Optional<RenewDelegationTokenResponse> failure(
            RequestContext context, RenewDelegationTokenRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    @Override
    public void countErrors(RenewDelegationTokenResponse response, ErrorSink errors) {
        errors.error(response.errorCode());
    }

    private static RenewDelegationTokenResponse failed(ErrorCode error) {
        return new RenewDelegationTokenResponse().errorCode(error.code()).expiryTimestampMs(TokenRequests.NO_TIME);
    }
}
