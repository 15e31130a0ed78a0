package io.ottla.controller.decide;

import io.ottla.controller.image.BrokerRegistration;
import io.ottla.controller.image.ControllerRegistration;
import io.ottla.controller.image.NodesImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Counts the brokers of a cluster for the replicas of a new topic, also those that are down or have yet to start. */
public final class ExpectedBrokers {
    /** The key that lets the default number of replicas follow the brokers, unless {@code default.replication.factor} is set. */
    public static final String KEY = "ottla.auto.replicas.enable";

    static final int REPLICAS_MAX = 3;

    private ExpectedBrokers() {}

    /** Returns one replica for each broker, up to three. */
    public static int replicas(NodesImage nodes, Collection<Integer> voters) {
        return Math.clamp(ids(nodes, voters).size(), 1, REPLICAS_MAX);
    }

    /**
     * Returns the brokers that take replicas, the registered ones first. Cordoned brokers take none. If any voter is a
     * broker, the other voters are expected to register as brokers too, unless they have said that they are none.
     */
    static List<Integer> ids(NodesImage nodes, Collection<Integer> voters) {
        List<Integer> ids = new ArrayList<>();
        for (BrokerRegistration broker : nodes.allBrokers()) {
            if (broker.hasUncordonedDirectory()) {
                ids.add(broker.id());
            }
        }
        if (voters.stream().anyMatch(id -> nodes.broker(id) != null)) {
            voters.stream()
                    .filter(id -> nodes.broker(id) == null && !isOnlyController(id, nodes))
                    .sorted()
                    .forEach(ids::add);
        }
        return ids;
    }

    private static boolean isOnlyController(int id, NodesImage nodes) {
        ControllerRegistration controller = nodes.controllers().get(id);
        return controller != null && controller.features().containsKey(ControllerRegistration.NO_BROKER_FEATURE);
    }
}
