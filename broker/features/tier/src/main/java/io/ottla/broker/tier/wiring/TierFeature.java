package io.ottla.broker.tier.wiring;

import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Feature;
import io.ottla.broker.part.Node;
import io.ottla.broker.tier.TierKeys;
import java.util.List;

/** Tiered storage, which keeps old segments in an object store. */
public final class TierFeature implements Feature {
    @Override
    public FeatureKeys keys() {
        return new TierKeys();
    }

    @Override
    public List<BrokerPart> partsOf(Node node) {
        return node.settings().hasRemoteStorage() ? List.of(new TierPart(node)) : List.of();
    }
}
