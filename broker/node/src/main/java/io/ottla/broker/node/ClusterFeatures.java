package io.ottla.broker.node;

import io.ottla.broker.api.discovery.Features;
import io.ottla.controller.Metadata;
import io.ottla.controller.decide.FeaturePolicy;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The features of the cluster, as ApiVersions lists them on every listener. */
record ClusterFeatures(Metadata metadata) implements Supplier<Features> {
    @Override
    public Features get() {
        SortedMap<String, Features.Levels> supported = new TreeMap<>();
        FeaturePolicy.CURRENT
                .supported()
                .forEach((name, range) -> supported.put(name, new Features.Levels(range.min(), range.max())));
        return new Features(
                supported,
                metadata.finalizedFeatures(),
                metadata.image().applied().offset());
    }
}
