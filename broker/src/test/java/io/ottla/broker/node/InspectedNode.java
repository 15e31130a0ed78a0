package io.ottla.broker.node;

import io.ottla.broker.config.Settings;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.node.machine.Machine;
import io.ottla.broker.observe.console.Condition;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** For tests in other packages: starts a node on any machine, and shows its partitions. */
public final class InspectedNode {
    private final NodeStart start;

    public InspectedNode(Settings settings, Machine machine, Consumer<Throwable> onFatal) {
        start = new NodeStart(settings, machine, onFatal);
    }

    public RunningBroker start() {
        return start.start();
    }

    public long remoteCacheBytes() {
        return start.broker()
                .flatMap(broker -> broker.tierReads().reads())
                .map(reads -> reads.counts().cacheBytes())
                .orElse(0L);
    }

    /** The sentences that the broker's parts give to the console, for a viewer with these rights. */
    public List<String> conditions(Set<String> topics, boolean seesCluster) {
        return start.broker().orElseThrow().findings().parts().stream()
                .flatMap(part -> part.conditions(topics, seesCluster).stream())
                .map(Condition::sentence)
                .toList();
    }

    /** Empty until the data folders are open. */
    public Optional<PartitionService> partitions() {
        return start.broker().map(BrokerRole::partitions);
    }
}
