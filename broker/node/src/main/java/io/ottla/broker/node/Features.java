package io.ottla.broker.node;

import io.ottla.broker.bin.wiring.BinFeature;
import io.ottla.broker.console.wiring.ConsoleFeature;
import io.ottla.broker.mirror.wiring.MirrorFeature;
import io.ottla.broker.monitoring.wiring.MonitoringFeature;
import io.ottla.broker.part.Feature;
import io.ottla.broker.plugins.wiring.PluginsFeature;
import io.ottla.broker.provision.wiring.ProvisionFeature;
import io.ottla.broker.rest.wiring.RestFeature;
import io.ottla.broker.schemas.wiring.SchemasFeature;
import io.ottla.broker.status.wiring.StatusFeature;
import io.ottla.broker.tier.wiring.TierFeature;
import java.util.ArrayList;
import java.util.List;

/** The features of a node. No other class of this package names a feature, and a node serves without any of them. */
final class Features {
    private Features() {}

    /** The parts of the features start in this order, and stop in the reverse order. */
    static List<Feature> all() {
        List<Feature> features = new ArrayList<>();
        features.add(new MonitoringFeature());
        features.add(new PluginsFeature());
        features.add(new StatusFeature());
        features.add(new TierFeature());
        features.add(new BinFeature());
        features.add(new SchemasFeature());
        features.add(new RestFeature());
        features.add(new MirrorFeature());
        features.add(new ProvisionFeature());
        features.add(new ConsoleFeature());
        return features;
    }
}
