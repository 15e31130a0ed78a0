package io.ottla.broker.node;

import io.ottla.broker.config.Settings;
import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.node.machine.Machine;
import java.util.Optional;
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

    /** Empty until the data folders are open. */
    public Optional<PartitionService> partitions() {
        return start.broker().map(BrokerRole::partitions);
    }
}
