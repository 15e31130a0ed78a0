package io.ottla.broker.control.balance;

import io.ottla.broker.peer.client.Configs.Edit;
import io.ottla.controller.balance.BalanceException;
import io.ottla.controller.balance.DrainKeys;
import io.ottla.controller.image.ConfigResource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a drained broker empty by Kafka's {@code cordoned.log.dirs}. The controller, the planner and the console all
 * leave such a broker out.
 */
public final class Cordon {
    private Cordon() {}

    /**
     * Cordons all folders of a running broker.
     *
     * @return the value that this replaces, if any
     * @throws BalanceException when the user lacks the right, or the cluster is too old
     */
    public static Optional<String> set(ClusterAdmin cluster, int brokerId) throws IOException {
        ConfigResource broker = ConfigResource.broker(brokerId);
        // An older Kafka would store the key without effect, and obey it after an upgrade.
        if (!cluster.knows(broker, DrainKeys.CORDON)) {
            throw new BalanceException("it is older than Kafka 4.3");
        }
        Map<String, String> old =
                cluster.ownValues(List.of(broker), List.of(DrainKeys.CORDON)).getOrDefault(broker, Map.of());
        cluster.configure(broker, List.of(Edit.SET.of(DrainKeys.CORDON, "*"), Edit.SET.of(DrainKeys.MARK, "true")));
        return Optional.ofNullable(old.get(DrainKeys.CORDON));
    }

    /** Tells the user how a cordoned broker gets replicas again. */
    public static String toTakeBack(ClusterAdmin cluster, int brokerId) {
        return "To take it back, run 'ottla configs " + cluster.connectionOptions() + " --alter --broker " + brokerId
                + " --delete-config " + String.join(",", DrainKeys.ALL) + "'; its file must not cordon it either.";
    }
}
