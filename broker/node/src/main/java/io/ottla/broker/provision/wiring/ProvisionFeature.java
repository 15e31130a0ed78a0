package io.ottla.broker.provision.wiring;

import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Feature;
import io.ottla.broker.part.Node;
import java.util.List;

/** Declared topics and users, which a broker adds at its start. */
public final class ProvisionFeature implements Feature {
    @Override
    public List<BrokerPart> partsOf(Node node) {
        return node.settings().node().isBroker() && node.settings().declaresResources()
                ? List.of(new ProvisionPart(node))
                : List.of();
    }
}
