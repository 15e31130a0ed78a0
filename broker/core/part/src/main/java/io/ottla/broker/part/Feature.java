package io.ottla.broker.part;

import io.ottla.broker.config.FeatureKeys;
import java.io.IOException;
import java.util.List;

/**
 * Something that a node can do beyond Kafka's job, such as the console or tiered storage.
 *
 * <p>Each start loads this class of each feature, and its {@link #keys}. It should load further classes only if the settings use the
 * feature.
 */
public interface Feature {
    /**
     * Makes the parts that the node's settings ask for, which may be none. Called first of all, so no log directory is
     * open yet, and nothing may be written.
     */
    List<BrokerPart> partsOf(Node node) throws IOException;

    /** Checks the feature's keys while the node's settings are built, which is before {@link #partsOf}. */
    default FeatureKeys keys() {
        return FeatureKeys.NONE;
    }
}
