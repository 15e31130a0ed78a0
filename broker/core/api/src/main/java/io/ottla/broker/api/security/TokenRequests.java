package io.ottla.broker.api.security;

import io.ottla.broker.net.session.Principal;
import io.ottla.wire.api.ErrorCode;

/** Decides which clients can use the APIs for delegation tokens (KIP-48). */
final class TokenRequests {
    /** The value of all timestamps in a response with an error. */
    static final long NO_TIME = -1;

    private TokenRequests() {}

    /**
     * Refuses anonymous clients, since a token stands for a user. Also refuses clients that have logged in with a
     * token. They could otherwise get new tokens for ever.
     */
    static ErrorCode refusal(Principal client) {
        return client.byToken() || client.equals(Principal.ANONYMOUS)
                ? ErrorCode.DELEGATION_TOKEN_REQUEST_NOT_ALLOWED
                : ErrorCode.NONE;
    }
}
