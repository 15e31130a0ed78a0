package io.ottla.controller.decide;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.placement.UsableBroker;
import java.util.ArrayList;
import java.util.List;

/** Selects the brokers that may get new replicas. */
final class UsableBrokers {
    private UsableBrokers() {}

    static List<UsableBroker> of(DecisionInput input) {
        List<UsableBroker> usable = new ArrayList<>();
        for (BrokerRegistration broker : input.image().nodes().allBrokers()) {
            if (!broker.isHandingOver() && broker.hasUncordonedDirectory()) {
                usable.add(new UsableBroker(broker.id(), broker.rack(), broker.fenced()));
            }
        }
        return usable;
    }
}
