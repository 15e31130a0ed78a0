package io.ottla.broker.config;

import io.ottla.controller.access.AccessKeys;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.wire.batch.Compression;
import java.util.List;
import java.util.Map;

/**
 * Refuses settings for features that Ottla lacks. It is safer not to start than to ignore an access rule or a policy
 * silently. {@link MissingFeatures} has the settings that are safe to ignore.
 */
final class Refusals {

    private static final String PROVIDERS = "security.providers";

    private static final String QUOTA_CALLBACK = "client.quota.callback.class";

    private Refusals() {}

    static void check(NodeKeys keys, ConfigValues values, ListenerReader listeners) {
        Map<String, String> given = keys.values();
        for (Map.Entry<String, String> entry : given.entrySet()) {
            String name = ListenerKey.generalOf(entry.getKey());
            if (name.equals(QUOTA_CALLBACK) && !isDefault(name, entry.getValue())) {
                throw SettingsException.wrong(
                        entry.getKey(), entry.getValue(), "nothing, since quota callbacks cannot be loaded");
            }
        }
        AccessKeys.wrong(given).ifPresent(wrong -> {
            throw SettingsException.wrong(wrong.key(), wrong.value(), wrong.allowed());
        });
        if (keys.has(PROVIDERS)) {
            if (!listeners.arePlain()) {
                throw SettingsException.wrong(
                        PROVIDERS, keys.get(PROVIDERS), "nothing, since security providers cannot be loaded");
            }
            keys.warnings().add(PROVIDERS + " is ignored: no listener has TLS or logins");
        }
        checkGroups(values);
        ForeignClasses.checkLoadable(given);
    }

    static boolean isDefault(String name, String text) {
        ConfigKey key = ConfigDefinitions.broker().get(name);
        Object value = key.parse(text);
        return value == null || value.equals(key.defaultValue()) || value.equals("") || value.equals(List.of());
    }

    private static void checkGroups(ConfigValues values) {
        String key = "group.coordinator.rebalance.protocols";
        if (!values.list(key).contains("classic")) {
            throw SettingsException.wrong(key, String.join(",", values.list(key)), "a list that contains classic");
        }
        for (String codec :
                List.of("offsets.topic.compression.codec", "share.coordinator.state.topic.compression.codec")) {
            if (Compression.forId(values.intValue(codec)).isEmpty()) {
                throw SettingsException.wrong(
                        codec, values.get(codec), "0 for none, 1 for gzip, 2 for snappy, 3 for lz4, 4 for zstd");
            }
        }
    }
}
