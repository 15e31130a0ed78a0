package io.ottla.broker.tier;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.api.sign.Signs;
import io.ottla.storage.TopicPartition;
import java.util.ArrayList;
import java.util.List;

/** Finds the signs in the state of tiered storage. */
public final class TierSigns {
    private TierSigns() {}

    public static List<Sign> of(TierSnapshot tier) {
        List<Sign> signs = new ArrayList<>();
        tier.trouble().ifPresent(reason -> signs.add(Sign.ofBroker(Sign.Type.STORE_FAILS, 1, reason)));
        for (TierSnapshot.Led led : tier.partitions()) {
            var name = new TopicPartition(led.name().topic(), led.name().partition());
            if (led.hasGap()) {
                signs.add(Sign.ofPartition(Sign.Type.TIER_GAP, name));
            } else if (led.trouble().isPresent() && tier.trouble().isEmpty()) {
                signs.add(Sign.ofPartition(Sign.Type.TIER_FAILS, name));
            }
            if (led.backlog().oldestAgeMs() > Signs.UPLOAD_WAIT_MAX.toMillis()) {
                signs.add(Sign.ofPartition(Sign.Type.UPLOAD_WAITS, name));
            }
        }
        return signs;
    }
}
