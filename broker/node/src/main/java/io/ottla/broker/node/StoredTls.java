package io.ottla.broker.node;

import io.ottla.broker.config.Listener;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.net.tls.TlsEndpoints;
import io.ottla.broker.net.tls.TlsException;
import io.ottla.controller.ImageListener;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.image.ClusterImage;
import io.ottla.controller.image.ImageDelta;

/**
 * Lets the TLS of a node follow its dynamic settings. Used by the thread that starts the node, and then by the
 * controller's thread.
 *
 * <p>A controller listener accepts connections before the node knows the committed metadata, since an election needs
 * them. Until then, the node's own copy of the metadata counts if that copy demands more of clients than the file does.
 */
final class StoredTls implements ImageListener {
    private final NodeConfig settings;
    private final TlsEndpoints tls;
    private boolean followsOwnCopy;

    StoredTls(NodeConfig settings, TlsEndpoints tls) {
        this.settings = settings;
        this.tls = tls;
    }

    /** Called before the node joins the quorum. */
    void begin(ClusterImage ownCopy) {
        for (Listener listener : settings.network().controllerListeners()) {
            followsOwnCopy |= listener.securityProtocol().encrypted() && isStricter(listener.name(), ownCopy);
        }
        if (followsOwnCopy) {
            follow(ownCopy);
        }
    }

    private boolean isStricter(String listener, ClusterImage image) {
        try {
            return settings.tls(listener, configsAt(image))
                    .mayRefuseClientsOf(settings.tls(listener, settings.configs()));
        } catch (SettingsException unreadable) {
            return true;
        }
    }

    /** Called before the controller listeners accept connections. */
    void awaitControllerListeners() throws TlsException, InterruptedException {
        for (Listener listener : settings.network().controllerListeners()) {
            tls.awaitSettings(listener.name());
        }
    }

    @Override
    public void onImage(ClusterImage before, ClusterImage after, ImageDelta delta) {
        // The first image does not mention a key that was deleted while this node was down.
        if (followsOwnCopy || delta.configuresBroker(settings.node().nodeId())) {
            followsOwnCopy = false;
            follow(after);
        }
    }

    private void follow(ClusterImage image) {
        BrokerConfigs configs = configsAt(image);
        tls.follow(listener -> settings.tls(listener, configs));
    }

    private BrokerConfigs configsAt(ClusterImage image) {
        return settings.configs().at(image, settings.node().nodeId());
    }
}
