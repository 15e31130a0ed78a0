package io.ottla.broker.api.security;

import io.ottla.broker.api.ControllerAnswer;
import io.ottla.broker.dispatch.ApiHandler;
import io.ottla.broker.dispatch.Permit;
import io.ottla.broker.dispatch.RequestContext;
import io.ottla.broker.dispatch.Responder;
import io.ottla.controller.ActiveController;
import io.ottla.controller.decide.token.ExpireDelegationToken;
import io.ottla.controller.image.OctetString;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.WireReader;
import io.ottla.wire.message.ExpireDelegationTokenRequest;
import io.ottla.wire.message.ExpireDelegationTokenResponse;
import java.util.Optional;

/**
 * ExpireDelegationToken, versions 1 and 2: sets when a token for logging in expires, or ends it at once (KIP-48). This
 * is allowed only to the token's owner and renewers.
 */
public final class ExpireDelegationTokenHandler
        implements ApiHandler<ExpireDelegationTokenRequest, ExpireDelegationTokenResponse> {
    private final ActiveController controller;

    public ExpireDelegationTokenHandler(ActiveController controller) {
        this.controller = controller;
    }

    @Override
    public ApiKey key() {
        return ApiKey.EXPIRE_DELEGATION_TOKEN;
    }

    /** The controller checks that the client is the owner or a renewer of the token. */
    @Override
    public Permit<ExpireDelegationTokenRequest, ExpireDelegationTokenResponse> permit(
            RequestContext context, ExpireDelegationTokenRequest request) {
        return Permit.whole();
    }

    @Override
    public ExpireDelegationTokenRequest read(WireReader body, int version) {
        return ExpireDelegationTokenRequest.read(body, version);
    }

    @Override
    public ErrorCode refusal(RequestContext context, ExpireDelegationTokenRequest request) {
        return TokenRequests.refusal(context.principal());
    }

    @Override
    public void handle(
            RequestContext context,
            ExpireDelegationTokenRequest request,
            Responder<ExpireDelegationTokenResponse> responder) {
        controller.submit(
                new ExpireDelegationToken(
                        OctetString.copyOf(request.hmac()),
                        context.principal().toString(),
                        request.expiryTimePeriodMs()),
                new ControllerAnswer<>(
                        responder,
                        endMs -> new ExpireDelegationTokenResponse().expiryTimestampMs(endMs),
                        error -> failed(error.code())));
    }

    @Override
    public Optional<ExpireDelegationTokenResponse> failure(
            RequestContext context, ExpireDelegationTokenRequest request, ErrorCode error) {
        return Optional.of(failed(error));
    }

    @Override
    public void countErrors(ExpireDelegationTokenResponse response, ErrorSink errors) {
        errors.error(response.errorCode());
    }

    private static ExpireDelegationTokenResponse failed(ErrorCode error) {
        return new ExpireDelegationTokenResponse().errorCode(error.code()).expiryTimestampMs(TokenRequests.NO_TIME);
    }
}
