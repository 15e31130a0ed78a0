package io.ottla.controller.decide.token;

import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.image.OctetString;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.record.metadata.RemoveDelegationTokenRecord;
import java.util.List;

/**
 * Controller command: sets the time at which a delegation token expires. The reply is the new expiry time.
 *
 * @param client the principal that asks, such as {@code User:alice}
 * @param periodMs the time from now until the token expires. A negative value removes the token at once, even
 *     if it has expired. The reply is then {@code periodMs} itself
 */
public record ExpireDelegationToken(OctetString hmac, String client, long periodMs) implements Command<Long> {

    @Override
    public Decision<Long> decide(DecisionInput input) {
        return KnownToken.change(
                input,
                hmac,
                client,
                known -> periodMs < 0 ? removal(known) : known.expiringAt(endMs(input), input.nowMs()));
    }

    private Decision<Long> removal(KnownToken known) {
        return Decision.of(
                List.of(new VersionedRecord(new RemoveDelegationTokenRecord().tokenId(known.id()), 0)), periodMs);
    }

    private long endMs(DecisionInput input) {
        return periodMs > Long.MAX_VALUE - input.nowMs() ? Long.MAX_VALUE : input.nowMs() + periodMs;
    }
}
