package io.ottla.broker.part;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The parts that the features have made for one node, in the order of the features. */
public record FeatureParts(List<BrokerPart> all) {
    public static FeatureParts of(List<Feature> features, Node node) throws IOException {
        List<BrokerPart> parts = new ArrayList<>();
        for (Feature feature : features) {
            parts.addAll(feature.partsOf(node));
        }
        return new FeatureParts(List.copyOf(parts));
    }

    /**
     * Returns a part for a feature that shows it, as the console shows tiered storage. The result is empty if the part
     * is not configured, or if its feature is not in the list.
     */
    public <P extends BrokerPart> Optional<P> find(Class<P> type) {
        return all.stream().filter(type::isInstance).map(type::cast).findFirst();
    }
}
