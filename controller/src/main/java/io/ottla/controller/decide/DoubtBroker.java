package io.ottla.controller.decide;

import io.ottla.controller.image.BrokerRegistration;
import java.util.List;

/**
 * Controller command: lets a new process of a broker register at once, until the old process sends a heartbeat. It is
 * for a broker whose port was closed, and is open again. Either the broker has restarted, or only a proxy in front of
 * it. The reply tells if the registration is still the same.
 */
public record DoubtBroker(int brokerId, long brokerEpoch) implements Command<Boolean> {
    @Override
    public Decision<Boolean> decide(DecisionInput input) {
        BrokerRegistration broker = input.image().nodes().broker(brokerId);
        if (broker == null || broker.epoch() != brokerEpoch) {
            return Decision.reply(false);
        }
        return Decision.of(List.of(), true, new SessionChange.Doubted(brokerId, Doubt.PORT_REOPENED));
    }
}
