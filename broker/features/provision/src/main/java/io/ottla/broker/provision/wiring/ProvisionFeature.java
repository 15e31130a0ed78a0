package io.ottla.broker.provision.wiring;

import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Feature;
import io.ottla.broker.part.Node;
import io.ottla.broker.provision.ProvisionKeys;
import java.util.List;

/** Declared topics and users, which a broker adds at its start. */
public final class ProvisionFeature implements Feature {
    @Override
    public FeatureKeys keys() {
        return new ProvisionKeys();
    }

    @Override
    public List<BrokerPart> partsOf(Node node) {
        return node.settings().node().isBroker() && ProvisionKeys.declaresResources(node.settings())
                ? List.of(new ProvisionPart(node))
                : List.of();
    }
}
