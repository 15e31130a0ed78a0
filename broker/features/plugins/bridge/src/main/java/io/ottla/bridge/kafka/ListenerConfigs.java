package io.ottla.bridge.kafka;

import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.configdef.Secret;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.internals.BrokerSecurityConfigs;
import org.apache.kafka.common.config.types.Password;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.AuthenticateCallbackHandler;

/** The settings as the plug-ins of one listener get them: with types and defaults, and without the listener's prefix. */
final class ListenerConfigs {
    private final ListenerName listener;
    private final Map<String, Object> values;

    ListenerConfigs(Map<String, String> given, String listener) {
        this.listener = new ListenerName(listener);
        Map<String, String> resolved = new HashMap<>(given);
        // Kafka would ask the providers again.
        resolved.remove(AbstractConfig.CONFIG_PROVIDERS_CONFIG);
        resolved.entrySet()
                .removeIf(entry ->
                        entry.getKey().endsWith(".class") && entry.getValue().isBlank());
        values = new HashMap<>(resolved);
        // The settings of a command are a client's, and have no roles.
        if (given.containsKey("process.roles")) {
            ConfigValues typed = BrokerConfigs.of(given).values();
            for (ConfigKey key : ConfigDefinitions.broker().keys()) {
                Object value = typed.get(key.name());
                values.put(key.name(), value instanceof Secret secret ? new Password(secret.value()) : value);
            }
        }
        values.putAll(new AbstractConfig(BrokerSecurityConfigs.CONFIG_DEF, resolved, false)
                .valuesWithPrefixOverride(this.listener.configPrefix()));
        // A plug-in that logs its settings must not find the listener's passwords as plain text.
        String prefix = this.listener.configPrefix();
        resolved.keySet().stream()
                .filter(key -> key.startsWith(prefix) && values.containsKey(key.substring(prefix.length())))
                .forEach(values::remove);
    }

    Map<String, Object> values() {
        return values;
    }

    JaasContext jaas(String mechanism) {
        return JaasContext.loadServerContext(listener, mechanism, values);
    }

    /** Makes the callback handler that {@code key} names, or else the usual one. */
    AuthenticateCallbackHandler handler(String key, Supplier<Class<?>> usual, String mechanism)
            throws ReflectiveOperationException {
        Class<?> type = Objects.requireNonNullElseGet((Class<?>) values.get(key), usual);
        AuthenticateCallbackHandler handler = Instances.of(type, AuthenticateCallbackHandler.class);
        handler.configure(values, mechanism, jaas(mechanism).configurationEntries());
        return handler;
    }
}
