package io.ottla.broker.tier.wiring;

import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Feature;
import io.ottla.broker.part.Node;
import java.util.List;

/** Tiered storage, which keeps old segments in an object store. */
public final class TierFeature implements Feature {
    @Override
    public List<BrokerPart> partsOf(Node node) {
        return node.settings().node().isBroker() && node.settings().tier().isPresent()
                ? List.of(new TierPart(node))
                : List.of();
    }
}
