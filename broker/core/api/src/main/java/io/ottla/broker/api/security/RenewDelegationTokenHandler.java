package io.ottla.broker.api.security;

import io.ottla.controller.ActiveController;
import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.token.RenewDelegationToken;
import io.ottla.controller.image.OctetString;
import io.ottla.wire.api.ApiKey;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.RenewDelegationTokenRequest;
import io.ottla.wire.message.RenewDelegationTokenResponse;

/**
 * RenewDelegationToken, versions 1 and 2: sets a later time of expiry for a delegation token (KIP-48). Clients log in
 * with such tokens.
 */
final class RenewDelegationTokenHandler
        extends DelegationTokenExpiryHandler<RenewDelegationTokenRequest, RenewDelegationTokenResponse> {

    RenewDelegationTokenHandler(ActiveController controller) {
        super(controller);
    }

    @Override
    public ApiKey key() {
        return ApiKey.RENEW_DELEGATION_TOKEN;
    }

    @Override
    Command<Long> command(RenewDelegationTokenRequest request, String client) {
        return new RenewDelegationToken(OctetString.copyOf(request.hmac()), client, request.renewPeriodMs());
    }

    @Override
    RenewDelegationTokenResponse response(ErrorCode error, long expiryMs) {
        return new RenewDelegationTokenResponse().errorCode(error.code()).expiryTimestampMs(expiryMs);
    }
}
