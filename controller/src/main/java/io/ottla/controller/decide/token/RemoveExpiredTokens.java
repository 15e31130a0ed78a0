package io.ottla.controller.decide.token;

import io.ottla.controller.decide.Command;
import io.ottla.controller.decide.Decision;
import io.ottla.controller.decide.DecisionInput;
import io.ottla.controller.image.SecurityImage.DelegationToken;
import io.ottla.controller.record.VersionedRecord;
import io.ottla.wire.record.metadata.RemoveDelegationTokenRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Controller command: removes delegation tokens that have expired, up to a limit. If some may be left, the reply
 * is the command for them.
 *
 * @param expiryMs the time by which they have expired
 */
public record RemoveExpiredTokens(long expiryMs) implements Command<Optional<RemoveExpiredTokens>> {
    private static final int RECORDS_MAX = 1000;

    @Override
    public Decision<Optional<RemoveExpiredTokens>> decide(DecisionInput input) {
        List<VersionedRecord> removals = new ArrayList<>();
        for (Map.Entry<String, DelegationToken> entry :
                input.image().security().tokens().entrySet()) {
            if (removals.size() == RECORDS_MAX) {
                return Decision.of(removals, Optional.of(this));
            }
            if (entry.getValue().isExpired(expiryMs)) {
                removals.add(new VersionedRecord(new RemoveDelegationTokenRecord().tokenId(entry.getKey()), 0));
            }
        }
        return Decision.of(removals, Optional.empty());
    }
}
