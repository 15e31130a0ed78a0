package io.ottla.controller.decide;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.NodesImage;
import io.ottla.controller.placement.UsableBroker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Selects the brokers that may get new replicas. */
final class UsableBrokers {
    private UsableBrokers() {}

    /**
     * Where the replicas follow the brokers, those that stop or have yet to start make up for a lack of others. They get
     * their replicas as fenced brokers do.
     */
    static List<UsableBroker> of(DecisionInput input, int replicas) {
        List<UsableBroker> usable = new ArrayList<>();
        for (BrokerRegistration broker : input.image().nodes().allBrokers()) {
            if (!broker.isHandingOver() && broker.hasUncordonedDirectory()) {
                usable.add(new UsableBroker(broker.id(), broker.rack(), broker.fenced()));
            }
        }
        if (usable.size() < replicas && input.rules().defaultReplicationFactor().isEmpty()) {
            NodesImage nodes = input.image().nodes();
            for (int id : ExpectedBrokers.ids(nodes, input.voters().ids())) {
                BrokerRegistration broker = nodes.broker(id);
                if (usable.size() < replicas && (broker == null || broker.isHandingOver())) {
                    usable.add(new UsableBroker(id, broker == null ? Optional.empty() : broker.rack(), true));
                }
            }
        }
        return usable;
    }
}
