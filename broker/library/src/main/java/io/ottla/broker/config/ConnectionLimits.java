package io.ottla.broker.config;

import io.ottla.broker.net.ServerSettings;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.configdef.InvalidConfigException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the limits on connections, which may change while the broker runs. */
public final class ConnectionLimits {
    /** An address, with or without brackets, and its limit. */
    private static final Pattern OVERRIDE = Pattern.compile("\\[?([0-9a-zA-Z\\-%._:]*)]?\\s*:\\s*([0-9]+)");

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
        String key = "max.connections.per.ip.overrides";
        String text = values.text(key).trim();
        Map<String, Integer> overrides = new LinkedHashMap<>();
        for (String entry : text.isEmpty() ? new String[0] : text.split("\\s*,\\s*")) {
            Matcher matcher = OVERRIDE.matcher(entry);
            if (!matcher.matches()) {
                throw SettingsException.wrong(key, text, "a list of address:limit");
            }
            try {
                overrides.put(matcher.group(1), Integer.parseInt(matcher.group(2)));
            } catch (NumberFormatException e) {
                throw SettingsException.wrong(key, text, "limits up to " + Integer.MAX_VALUE);
            }
        }
        return Map.copyOf(overrides);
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
