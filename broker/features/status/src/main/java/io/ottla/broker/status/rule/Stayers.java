package io.ottla.broker.status.rule;

import io.ottla.broker.api.sign.Sign;
import io.ottla.broker.status.ClusterState;
import io.ottla.broker.status.ClusterState.Broker;
import io.ottla.broker.status.ClusterState.Partition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The brokers that carry on while some nodes are stopped. They have just answered, and their disks do not hang. */
final class Stayers {
    /** For each of them, the brokers that it cannot reach. */
    private final Map<Integer, List<Integer>> unreached = new HashMap<>();

    Stayers(ClusterState state, Set<Integer> stopping) {
        for (Broker broker : state.brokers()) {
            if (!stopping.contains(broker.id())
                    && broker.isRunning()
                    && state.hangOf(broker.id()).isEmpty()) {
                unreached.put(
                        broker.id(),
                        broker.signs().stream()
                                .filter(sign -> sign.type() == Sign.Type.UNREACHED)
                                .map(sign -> (int) sign.amount())
                                .toList());
            }
        }
    }

    /** The replicas that stay in sync. Any of them may lead next, so the others have to reach it. */
    List<Integer> inSync(Partition partition) {
        List<Integer> ids =
                partition.inSync().stream().filter(unreached::containsKey).toList();
        return ids.stream()
                .filter(id ->
                        ids.stream().noneMatch(other -> unreached.get(other).contains(id)))
                .toList();
    }
}
