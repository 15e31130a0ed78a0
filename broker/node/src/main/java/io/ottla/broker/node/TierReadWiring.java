package io.ottla.broker.node;

import io.ottla.broker.data.logs.PartitionService;
import io.ottla.broker.tier.read.TierReads;
import java.util.Optional;

/** The reads of remote records. A broker without tiered storage loads none of their classes. */
final class TierReadWiring implements BrokerPart {
    private final Node node;
    private final Optional<TierReads> reads;

    TierReadWiring(Node node, TierWiring tier, PartitionService service) {
        this.node = node;
        reads = tier.tiering().isPresent()
                ? Optional.of(new TierReads(
                        tier.tiering().get(),
                        service.partitions(),
                        node.disk(),
                        service.views().current().brokerConfigs()))
                : Optional.empty();
    }

    /** Empty if tiered storage is off. */
    Optional<TierReads> reads() {
        return reads;
    }

    @Override
    public void follow(ControllerAccess cluster) {
        if (reads.isPresent()) {
            cluster.whenConfigured(node, reads.get()::configure);
            reads.get().start();
        }
    }

    @Override
    public void afterJoin() {
        if (reads.isPresent()) {
            // Otherwise, the stop would wait for searches in a bucket that hangs.
            node.parts().add("The reads of remote records", reads.get()::stop);
        }
    }
}
