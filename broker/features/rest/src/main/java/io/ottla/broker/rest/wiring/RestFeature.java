package io.ottla.broker.rest.wiring;

import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Feature;
import io.ottla.broker.part.Node;
import io.ottla.broker.rest.RestKeys;
import java.util.List;

/** Produce over HTTP, on brokers that have {@code ottla.rest.listener}. */
public final class RestFeature implements Feature {
    @Override
    public FeatureKeys keys() {
        return new RestKeys();
    }

    @Override
    public List<BrokerPart> partsOf(Node node) {
        return RestKeys.address(node.settings()).isPresent() ? List.of(new RestPart(node)) : List.of();
    }
}
