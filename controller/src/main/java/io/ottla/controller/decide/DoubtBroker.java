package io.ottla.controller.decide;

import io.ottla.controller.image.BrokerRegistration;
import java.util.List;

/**
 * Controller command: notes what has happened to a broker's port. A new process of the broker may then register at
 * once, until the old process sends a heartbeat. The reply tells if the registration is still the same.
 *
 * <p>While the port is closed, the controller runs {@link RelieveBroker}. It first takes all waiting reports, so that
 * no partition passes to a broker that has ended in the same moment.
 *
 * @param doubt {@link Doubt#PORT_CLOSED}, or {@link Doubt#PORT_REOPENED} if the broker has restarted, or only a proxy
 *     in front of it
 */
public record DoubtBroker(int brokerId, long brokerEpoch, Doubt doubt) implements Command<Boolean> {
    @Override
    public Decision<Boolean> decide(DecisionInput input) {
        BrokerRegistration broker = input.image().nodes().broker(brokerId);
        if (broker == null || broker.epoch() != brokerEpoch) {
            return Decision.reply(false);
        }
        return Decision.of(List.of(), true, new SessionChange.Doubted(brokerId, doubt));
    }

    @Override
    public boolean isLight(DecisionInput input) {
        return true;
    }
}
