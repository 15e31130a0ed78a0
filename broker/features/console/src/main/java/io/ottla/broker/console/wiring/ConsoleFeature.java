package io.ottla.broker.console.wiring;

import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.console.ConsoleKeys;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Feature;
import io.ottla.broker.part.Node;
import java.util.List;

/** The web console. */
public final class ConsoleFeature implements Feature {
    @Override
    public FeatureKeys keys() {
        return new ConsoleKeys();
    }

    @Override
    public List<BrokerPart> partsOf(Node node) {
        return ConsoleKeys.address(node.settings()).isPresent() ? List.of(new ConsolePart(node)) : List.of();
    }
}
