package io.ottla.broker.node;

import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.config.GivenKeys;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.part.Feature;
import java.util.List;
import java.util.Map;

/** Makes the builders for a node's settings. These check the keys of the core, and those of all {@link Features}. */
public final class NodeConfigs {
    private NodeConfigs() {}

    /** Starts from the defaults of a single node. */
    public static NodeConfig.Builder builder() {
        return NodeConfig.Builder.ofSingleNode(featureKeys());
    }

    /**
     * Starts from the keys of a {@code server.properties}. Unless the keys say otherwise, the data is in {@code ./data},
     * and a single node listens on {@code localhost:9092}.
     */
    public static NodeConfig.Builder builder(Map<String, String> properties) {
        return new NodeConfig.Builder(properties, featureKeys());
    }

    /** Starts from the keys of a file or the environment, with the defaults of {@link #builder(Map)}. */
    public static NodeConfig.Builder builder(GivenKeys given) {
        return builder(Map.of()).given(given);
    }

    /** The checks of all features, in the order of the features. */
    public static List<FeatureKeys> featureKeys() {
        return Features.all().stream().map(Feature::keys).toList();
    }
}
