package io.ottla.broker.config;

import io.ottla.broker.net.ServerSettings;
import io.ottla.controller.configdef.AddressLimits;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.configdef.InvalidConfigException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the limits on connections, which may change while the broker runs. */
public final class ConnectionLimits {
    private ConnectionLimits() {}

    /** @throws SettingsException when a limit for a single address or listener is malformed */
    public static ServerSettings.Connections of(BrokerConfigs configs) {
        ConfigValues values = configs.values();
        return new ServerSettings.Connections(
                values.intValue("max.connections"),
                values.intValue("max.connections.per.ip"),
                maxPerIpOverrides(values),
                values.intValue("max.connection.creation.rate"),
                values.longValue("connections.max.idle.ms"),
                new ServerSettings.ListenerLimits(
                        ofListeners(configs, "max.connections"), ofListeners(configs, "max.connection.creation.rate")));
    }

    private static Map<String, Integer> maxPerIpOverrides(ConfigValues values) {
        String text = values.text(AddressLimits.KEY);
        return AddressLimits.parse(text)
                .orElseThrow(() -> SettingsException.wrong(AddressLimits.KEY, text, AddressLimits.ALLOWED));
    }

    /** For each listener, the value of {@code listener.name.<listener>.<name>}. */
    private static Map<String, Integer> ofListeners(BrokerConfigs configs, String name) {
        ConfigKey key = ConfigDefinitions.broker().get(name);
        Pattern ofListener = Pattern.compile("listener\\.name\\.([^.]+)\\." + Pattern.quote(name));
        Map<String, Integer> limits = new HashMap<>();
        configs.given().forEach((given, text) -> {
            Matcher matcher = ofListener.matcher(given);
            if (matcher.matches()) {
                limits.put(matcher.group(1), number(key, given, text));
            }
        });
        return Map.copyOf(limits);
    }

    private static int number(ConfigKey key, String given, String text) {
        try {
            return (Integer) key.parse(text);
        } catch (InvalidConfigException e) {
            throw SettingsException.wrong(given, text, Allowed.of(key));
        }
    }
}
