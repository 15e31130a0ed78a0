package io.ottla.broker.schemas.wiring;

import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Feature;
import io.ottla.broker.part.Node;
import io.ottla.broker.schemas.SchemasKeys;
import java.util.List;

/** The schema registry. Each broker can validate records, since any topic may ask for that. Only the HTTP port needs a setting. */
public final class SchemasFeature implements Feature {
    @Override
    public FeatureKeys keys() {
        return new SchemasKeys();
    }

    @Override
    public List<BrokerPart> partsOf(Node node) {
        SchemaPart registry = new SchemaPart(node);
        return SchemasKeys.address(node.settings()).isPresent()
                ? List.of(registry, new RegistryPort(node, registry))
                : List.of(registry);
    }
}
