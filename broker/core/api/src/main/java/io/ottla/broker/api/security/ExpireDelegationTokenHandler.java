package io.ottla.broker.api.security;

import io.ottla.controller.ActiveController;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.token.ExpireDelegationToken;
import io.ottla.controller.image.OctetString;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ExpireDelegationTokenRequest;
import io.ottla.wire.message.ExpireDelegationTokenResponse;

/**
 * ExpireDelegationToken, versions 1 and 2: sets when a token for logging in expires, or ends it at once (KIP-48). This
 * is allowed only to the token's owner and renewers.
 */
final class ExpireDelegationTokenHandler
        extends DelegationTokenExpiryHandler<ExpireDelegationTokenRequest, ExpireDelegationTokenResponse> {

    ExpireDelegationTokenHandler(ActiveController controller) {
        super(controller);
    }

    @Override
    public ApiKey key() {
        return ApiKey.EXPIRE_DELEGATION_TOKEN;
    }

    @Override
    Command<Long> command(ExpireDelegationTokenRequest request, String client) {
        return new ExpireDelegationToken(OctetString.copyOf(request.hmac()), client, request.expiryTimePeriodMs());
    }

    @Override
    ExpireDelegationTokenResponse response(ErrorCode error, long expiryMs) {
        return new ExpireDelegationTokenResponse().errorCode(error.code()).expiryTimestampMs(expiryMs);
    }
}
