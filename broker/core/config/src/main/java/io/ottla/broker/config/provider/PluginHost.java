package io.ottla.broker.config.provider;

import io.ottla.broker.security.sasl.ClientLogin;
import io.ottla.broker.security.sasl.HostedLogins;
import io.ottla.broker.security.sasl.LoginClasses;
import io.ottla.broker.security.sasl.SaslMechanism;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.Set;

/**
 * Runs the foreign classes that settings name: config providers and logins. Commands and the files of clients need
 * these too, where no node is assembled. So the implementation is a service, which is loaded only if a key names such a
 * class.
 */
public interface PluginHost extends HostedLogins {

    /** The reason why a class cannot be used; empty if it can. */
    Optional<String> obstacle(String key, String className);

    /**
     * Asks a config provider for values, and returns them by path and key.
     *
     * @param keys the keys that the settings need, by path
     * @throws WrongVariableException when the provider fails
     */
    Map<String, Map<String, String>> provide(
            String classKey, String className, Map<String, String> parameters, Map<String, Set<String>> keys);

    /** Like {@link #obstacle}, but also works in a build without plug-ins. */
    static Optional<String> obstacleTo(String key, String className) {
        return find().map(host -> host.obstacle(key, className))
                .orElseGet(
                        () -> Optional.of(key + " names " + className + ", but this build of Ottla loads no plug-ins"));
    }

    /** Makes a login whose token or password comes from foreign classes. */
    static ClientLogin login(LoginClasses classes, SaslMechanism mechanism, List<String> namingKeys) {
        return load().of(classes, mechanism, namingKeys);
    }

    static PluginHost load() {
        return find().orElseThrow(() -> new IllegalStateException("this build of Ottla loads no plug-ins"));
    }

    private static Optional<PluginHost> find() {
        return ServiceLoader.load(PluginHost.class, PluginHost.class.getClassLoader())
                .findFirst();
    }
}
