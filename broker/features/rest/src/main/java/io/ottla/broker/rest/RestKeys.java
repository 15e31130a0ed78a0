package io.ottla.broker.rest;

import io.ottla.broker.config.CoreSettings;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.config.HttpPortKeys;
import io.ottla.broker.config.Listener;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.NodeKeys;
import io.ottla.broker.config.OttlaKeys;
import io.ottla.controller.configdef.ConfigValues;
import java.util.Map;
import java.util.Optional;

/** Reads and checks the keys of the REST proxy. */
public final class RestKeys implements FeatureKeys {
    private static final HttpPortKeys PORT =
            new HttpPortKeys(OttlaKeys.REST_LISTENER, OttlaKeys.REST_LOGINS_LISTENER, "the REST proxy", false);

    /** The address that takes records over HTTP, if any. */
    public static Optional<Endpoint> address(NodeConfig config) {
        return PORT.address(config.configs().given(), config.node());
    }

    /** The listener whose TLS, logins and rights hold for the port. Called only if it has an {@link #address}. */
    public static Listener source(NodeConfig config) {
        return PORT.forClients(config.configs().given(), config.network());
    }

    @Override
    public void warnOfIdleKeys(NodeKeys keys, ConfigValues values) {
        PORT.warnOfIdleChoice(keys);
    }

    @Override
    public void check(CoreSettings core) {
        Map<String, String> given = core.configs().given();
        if (PORT.address(given, core.node()).isPresent()) {
            var _ = PORT.forClients(given, core.network());
        }
    }
}
