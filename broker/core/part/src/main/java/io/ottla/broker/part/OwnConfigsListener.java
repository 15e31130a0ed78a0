package io.ottla.broker.part;

import io.ottla.broker.config.SettingsException;
import io.ottla.controller.ImageListener;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies configuration changes while this broker runs. A change can be for this broker or for all brokers. After each
 * change, {@code changed} gets the whole configuration.
 */
final class OwnConfigsListener implements ImageListener {
    private static final Logger LOG = LoggerFactory.getLogger(OwnConfigsListener.class);

    private final BrokerConfigs byFile;
    private final int nodeId;
    private final Consumer<BrokerConfigs> changed;

    /**
     * @param changed called on the controller's thread. To refuse a change, it throws a {@link SettingsException} and
     *     keeps the old configuration
     */
    OwnConfigsListener(BrokerConfigs byFile, int nodeId, Consumer<BrokerConfigs> changed) {
        this.byFile = byFile;
        this.nodeId = nodeId;
        this.changed = changed;
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        if (!delta.configuresBroker(nodeId)) {
            return;
        }
        try {
            changed.accept(byFile.at(after, nodeId));
        } catch (SettingsException wrong) {
            LOG.error("Ignored a change of this broker's configuration: {}", wrong.getMessage());
        }
    }
}
