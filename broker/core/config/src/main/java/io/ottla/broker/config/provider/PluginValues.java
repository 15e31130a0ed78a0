package io.ottla.broker.config.provider;

import java.util.Map;
import java.util.Set;

/** The values that a config provider of a plug-in has given, by path and key. */
final class PluginValues implements ConfigProvider {
    private final Map<String, Map<String, String>> values;

    private PluginValues(Map<String, Map<String, String>> values) {
        this.values = values;
    }

    /**
     * Asks the provider once for each path. A vault may make a new name and password at each call.
     *
     * @param keys the keys that the settings need, by path
     */
    static ConfigProvider ask(
            String classKey, String className, Map<String, String> parameters, Map<String, Set<String>> keys) {
        PluginHost.obstacleTo(classKey, className).ifPresent(obstacle -> {
            throw new WrongVariableException(classKey, obstacle);
        });
        return new PluginValues(PluginHost.load().provide(classKey, className, parameters, keys));
    }

    @Override
    public String value(String path, String key) throws ConfigProvider.NoValueException {
        String value = values.get(path).get(key);
        if (value == null) {
            throw new ConfigProvider.NoValueException("finds no key " + key + (path.isEmpty() ? "" : " in " + path));
        }
        return value;
    }
}
