package io.ottla.broker.plugins;

import io.ottla.bridge.PluginException;
import io.ottla.bridge.PluginLoader;
import io.ottla.bridge.PluginThreads;
import io.ottla.broker.config.provider.PluginHost;
import io.ottla.broker.config.provider.WrongVariableException;
import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.LoginClasses;
import io.ottla.broker.security.sasl.SaslMechanism;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs the foreign classes that settings name, by way of the bridge to Kafka's interfaces. */
public final class BridgedPluginHost implements PluginHost {
    @Override
    public Optional<String> obstacle(String key, String className) {
        return PluginLoader.obstacle(key, className);
    }

    @Override
    public Map<String, Map<String, String>> provide(
            String classKey, String className, Map<String, String> parameters, Map<String, Set<String>> keys) {
        try {
            return new PluginThreads(className, 0)
                    .start(() -> PluginLoader.bridge().provide(className, parameters, keys));
        } catch (PluginException e) {
            throw new WrongVariableException(classKey, e.getMessage());
        }
    }

    @Override
    public ClientLogin of(LoginClasses classes, SaslMechanism mechanism, List<String> namingKeys) {
        return new PluginLogin(classes, mechanism, namingKeys);
    }
}
