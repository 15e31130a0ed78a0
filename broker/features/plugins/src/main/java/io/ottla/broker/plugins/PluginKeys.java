package io.ottla.broker.plugins;

import io.ottla.bridge.PluginThreads;
import io.ottla.broker.config.FeatureKeys;
import io.ottla.broker.config.NodeKeys;
import io.ottla.broker.config.OttlaKeys;
import io.ottla.broker.config.SettingsException;
import io.ottla.controller.configdef.ConfigValues;

/** Checks the time limit of calls to plug-ins. */
public final class PluginKeys implements FeatureKeys {
    @Override
    public void checkSupport(NodeKeys keys, ConfigValues values) {
        String allowed = "a whole number of milliseconds, at least 1";
        if (OttlaKeys.number(keys.values(), PluginThreads.TIMEOUT_KEY, allowed).orElse(1) == 0) {
            throw SettingsException.wrong(PluginThreads.TIMEOUT_KEY, 0, allowed);
        }
    }
}
