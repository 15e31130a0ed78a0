package io.ottla.broker.config;

import io.ottla.controller.configdef.BrokerConfigs;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the present values of the keys for key stores and trust stores, by reading their sources again.
 *
 * <p>A client may set such a key to variables of config providers. They are replaced only if the node's own settings
 * have the same text for the same key, at any listener. So clients cannot make the node read other files.
 */
record StoreValues(BrokerConfigs configs, Map<String, ValueSource> sources) {

    /** All keys that are set, with the present values for the stores of one listener. */
    Map<String, String> of(String listener) {
        String prefix = ListenerKey.prefix(listener);
        Map<String, String> values = new LinkedHashMap<>(configs.given());
        values.replaceAll((key, text) -> {
            String general = key.startsWith(prefix) ? key.substring(prefix.length()) : key;
            boolean isOfStore = general.startsWith("ssl.key") || general.startsWith("ssl.truststore.");
            return isOfStore && !values.containsKey(prefix + key) ? present(key, general, text) : text;
        });
        return values;
    }

    private String present(String key, String general, String text) {
        if (!configs.dynamicOfThis().containsKey(key)) {
            return sources.containsKey(key) ? sources.get(key).read() : text;
        }
        for (Map.Entry<String, ValueSource> own : sources.entrySet()) {
            if (ListenerKey.generalOf(own.getKey()).equals(general)
                    && own.getValue().text().map(String::strip).equals(Optional.of(text.strip()))) {
                return own.getValue().read();
            }
        }
        if (text.contains("${") && !general.endsWith(".password")) {
            throw new SettingsException(key + " may only have the variables that the broker's own settings have for "
                    + general + "; replace the files that they name, or change the settings and restart the broker");
        }
        return text;
    }
}
