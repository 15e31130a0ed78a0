package io.ottla.broker.node;

import io.ottla.broker.data.cleaner.Scrubber;
import io.ottla.broker.data.partition.Partitions;
import io.ottla.broker.metrics.Counter;
import io.ottla.broker.metrics.MetricName;
import io.ottla.broker.shard.Shard;

/** The search for damaged records, and its metrics. A node that no other can join has nothing to repair them from. */
final class ScrubWiring implements BrokerPart {
    private final Node node;
    private final Partitions partitions;

    ScrubWiring(Node node, Partitions partitions) {
        this.node = node;
        this.partitions = partitions;
    }

    @Override
    public void beforeJoin(ControllerAccess cluster) {
        if (!node.settings().controller().quorum().isOpen()) {
            return;
        }
        Counter findings = node.metrics().counter(MetricName.of("log_damage_found_total"));
        for (Shard shard : partitions.shards()) {
            shard.send(
                    turn -> partitions.tableOf(shard).failures().onDamage((partition, later) -> findings.increment()));
        }
    }

    @Override
    public void afterJoin() {
        long intervalMs = node.settings().scrubIntervalMs();
        if (intervalMs > 0 && node.settings().controller().quorum().isOpen()) {
            Scrubber scrubber = new Scrubber(partitions, intervalMs, node.metrics());
            scrubber.start();
            node.parts().add("The search for damage", scrubber::stop);
        }
    }
}
