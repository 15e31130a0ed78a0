package io.ottla.controller.decide.token;

import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.Ids;
import io.ottla.controller.decide.TokenRules;
import io.ottla.controller.decide.token.CreateDelegationToken.NewToken;
import io.ottla.controller.image.SecurityImage.DelegationToken;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.api.ErrorCode;
import java.util.List;

/**
 * Controller command: creates a delegation token. Principals have the form {@code User:alice}.
 *
 * @param owner the principal of clients that log in with the token
 * @param requester the principal of the client that asks for the token
 * @param renewers the principals that may renew and end the token, besides the owner
 * @param lifetimeMs how long the token can be renewed; 0 or less for the longest that is allowed
 */
public record CreateDelegationToken(String owner, String requester, List<String> renewers, long lifetimeMs)
        implements Command<NewToken> {

    /** @param hmac the token's secret. Clients log in with this secret, and send it to renew the token */
    public record NewToken(String id, DelegationToken token, byte[] hmac) {
        /** Leaves out the secret. */
        @Override
        public String toString() {
            return "NewToken[" + id + "]";
        }
    }

    public CreateDelegationToken {
        renewers = List.copyOf(renewers);
    }

    @Override
    public Decision<NewToken> decide(DecisionInput input) {
        TokenRules rules = input.rules().tokens();
        if (rules.key().isEmpty()) {
            return Decision.reject(ErrorCode.DELEGATION_TOKEN_AUTH_DISABLED, null);
        }
        if (!input.version().hasDelegationTokens()) {
            return Decision.reject(ErrorCode.UNSUPPORTED_VERSION, null);
        }
        long nowMs = input.nowMs();
        long lastMs = TokenRules.after(nowMs, lifetimeMs, rules.lifetimeMsMax());
        DelegationToken token = new DelegationToken(
                owner,
                requester,
                renewers,
                nowMs,
                lastMs,
                Math.min(lastMs, TokenRules.after(nowMs, rules.expiryMs(), rules.expiryMs())));
        String id = Ids.random(input.random()).toString();
        return Decision.ifRoom(
                List.of(new VersionedRecord(token.toRecord(id), 0)),
                new NewToken(id, token, rules.key().get().hmac(id)),
                false,
                input);
    }
}
