package io.ottla.broker.mirror.wiring;

import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.mirror.MirrorKeys;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Feature;
import io.ottla.broker.part.Node;
import java.util.List;

/** Mirrors, which copy topics from other clusters. */
public final class MirrorFeature implements Feature {
    @Override
    public FeatureKeys keys() {
        return new MirrorKeys();
    }

    @Override
    public List<BrokerPart> partsOf(Node node) {
        return node.settings().configs().namesSources() ? List.of(new MirrorPart(node)) : List.of();
    }
}
