package io.ottla.controller.decide.token;

import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.decide.TokenRules;
import io.ottla.controller.image.OctetString;

/**
 * Controller command: lets a delegation token be used for longer. The reply is the token's new time of expiry.
 *
 * @param client the principal that asks, such as {@code User:alice}
 * @param periodMs how long the token can be used from now on; 0 or less for the longest allowed time
 */
public record RenewDelegationToken(OctetString hmac, String client, long periodMs) implements Command<Long> {

    @Override
    public Decision<Long> decide(DecisionInput input) {
        long longestMs = input.rules().tokens().expiryMs();
        return KnownToken.change(
                input,
                hmac,
                client,
                known -> known.expiringAt(TokenRules.after(input.nowMs(), periodMs, longestMs), input.nowMs()));
    }
}
