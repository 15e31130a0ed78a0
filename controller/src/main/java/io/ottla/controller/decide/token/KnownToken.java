package io.ottla.controller.decide.token;

import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.image.OctetString;
import io.ottla.controller.image.SecurityImage.DelegationToken;
import io.ottla.controller.image.TokenKey;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.pcollections.TreePMap;

/** A delegation token that a client may renew or expire. */
record KnownToken(String id, DelegationToken token) {

    /**
     * Finds the token with this HMAC. If the client may change the token, {@code decision} makes the change.
     *
     * @param client the principal that asks
     */
    static Decision<Long> change(
            DecisionInput input, OctetString hmac, String client, Function<KnownToken, Decision<Long>> decision) {
        Optional<TokenKey> key = input.rules().tokens().key();
        if (key.isEmpty()) {
            return Decision.reject(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED, null);
        }
        if (!input.version().hasDelegationTokens()) {
            return Decision.reject(ErrorCode.UNSUPPORTED_VERSION, null);
        }
        TreePMap<String, DelegationToken> tokens = input.image().security().tokens();
        Optional<String> id = key.get().idOf(hmac, tokens);
        if (id.isEmpty()) {
            return Decision.reject(ErrorCode.DELEGATION_TOKEN_NOT_FOUND, null);
        }
        DelegationToken token = tokens.get(id.get());
        if (!token.owner().equals(client) && !token.renewers().contains(client)) {
            return Decision.reject(ErrorCode.DELEGATION_TOKEN_OWNER_MISMATCH, null);
        }
        return decision.apply(new KnownToken(id.get(), token));
    }

    /**
     * Sets the time at which the token expires, within its maximum lifetime. The reply is the time that was set. A token
     * that has expired stays so.
     */
    Decision<Long> expiringAt(long timeMs, long nowMs) {
        if (token.isExpired(nowMs)) {
            return Decision.reject(ErrorCode.DELEGATION_TOKEN_EXPIRED, null);
        }
        DelegationToken changed = token.expiringAt(Math.min(timeMs, token.maxTimestamp()));
        return Decision.of(List.of(new VersionedRecord(changed.toRecord(id), 0)), changed.expirationTimestamp());
    }
}
