package io.ottla.broker.schemas;

import io.ottla.broker.config.CoreSettings;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.config.HttpPortKeys;
import io.ottla.broker.config.Listener;
import io.ottla.broker.config.NetworkSettings;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.NodeKeys;
import io.ottla.broker.config.OttlaKeys;
import io.ottla.broker.config.SecurityProtocol;
import io.ottla.controller.configdef.ConfigValues;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads and checks the keys of the schema registry's HTTP port. */
public final class SchemasKeys implements FeatureKeys {
    private static final HttpPortKeys PORT = new HttpPortKeys(
            OttlaKeys.SCHEMAS_LISTENER, OttlaKeys.SCHEMAS_LOGINS_LISTENER, "the schema registry", false);

    /** The address that serves the schema registry, if any. */
    public static Optional<Endpoint> address(NodeConfig config) {
        return PORT.address(config.configs().given(), config.node());
    }

    /** The listener whose TLS, logins and rights hold for the registry. Called only if it has an {@link #address}. */
    public static Listener source(NodeConfig config) {
        return source(config.configs().given(), config.network());
    }

    /**
     * Avoids the listener between brokers, to which a plug-in may give all rights. That listener's certificates do not
     * count if clients have an encrypted listener of their own.
     */
    private static Listener source(Map<String, String> given, NetworkSettings network) {
        String betweenBrokers = network.interBrokerListenerName();
        List<Listener> ofClients = network.listeners().stream()
                .filter(listener -> !listener.name().equals(betweenBrokers))
                .toList();
        boolean isApart = ofClients.stream()
                        .anyMatch(listener -> listener.securityProtocol().encrypted())
                && network.listener(betweenBrokers).orElseThrow().securityProtocol() == SecurityProtocol.SSL;
        return PORT.chosen(network.listeners(), given)
                .orElseGet(() -> PORT.strictest(isApart ? ofClients : network.listeners(), betweenBrokers, given));
    }

    @Override
    public void warnOfIdleKeys(NodeKeys keys, ConfigValues values) {
        PORT.warnOfIdleChoice(keys);
    }

    @Override
    public void check(CoreSettings core) {
        Map<String, String> given = core.configs().given();
        if (PORT.address(given, core.node()).isPresent()) {
            var _ = source(given, core.network());
        }
    }
}
