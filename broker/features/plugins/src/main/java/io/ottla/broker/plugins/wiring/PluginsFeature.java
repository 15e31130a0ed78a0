package io.ottla.broker.plugins.wiring;

import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.config.ForeignClasses;
import io.ottla.broker.part.BrokerPart;
import io.ottla.broker.part.Feature;
import io.ottla.broker.part.Node;
import io.ottla.broker.plugins.PluginKeys;
import java.util.List;

/** Kafka's plug-ins: authorizers, policies, principal builders and callback handlers of logins. */
public final class PluginsFeature implements Feature {
    @Override
    public FeatureKeys keys() {
        return new PluginKeys();
    }

    @Override
    public List<BrokerPart> partsOf(Node node) {
        return ForeignClasses.keys(node.settings().configs().given()).isEmpty()
                ? List.of()
                : List.of(new PluginPart(node));
    }
}
