package io.ottla.broker.config;

import io.ottla.broker.config.provider.PluginHost;
import io.ottla.broker.security.sasl.LoginClasses;
import io.ottla.broker.security.sasl.SaslMechanism;
import io.ottla.controller.access.AccessKeys;
import io.ottla.controller.configdef.BrokerConfigs;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the keys that name plug-ins. */
public final class ForeignClasses {
    public static final String AUTHORIZER = "authorizer.class.name";
    private static final List<String> POLICIES =
            List.of("create.topic.policy.class.name", "alter.config.policy.class.name");

    private ForeignClasses() {}

    /** The keys of all plug-ins of a node, except config providers. */
    public static List<String> keys(Map<String, String> given) {
        List<String> keys = new ArrayList<>(policies(given));
        if (hasAuthorizer(given)) {
            keys.add(AUTHORIZER);
        }
        if (given.keySet().stream().anyMatch(key -> key.endsWith(".class"))) {
            keys.addAll(ofListeners(given));
        }
        return keys;
    }

    public static List<String> policies(Map<String, String> given) {
        return POLICIES.stream()
                .filter(key -> !given.getOrDefault(key, "").isBlank())
                .toList();
    }

    public static boolean hasAuthorizer(Map<String, String> given) {
        String name = given.getOrDefault(AUTHORIZER, "").strip();
        return !name.isEmpty() && !name.equals(AccessKeys.STANDARD);
    }

    private static Set<String> ofListeners(Map<String, String> given) {
        Set<String> keys = new LinkedHashSet<>();
        new ListenerReader(BrokerConfigs.of(given).values(), given).inUse().forEach((listener, protocol) -> {
            LoginClasses classes = new LoginClasses(listener, given);
            classes.builder().ifPresent(keys::add);
            if (protocol.authenticated()) {
                Stream.of(SaslMechanism.values()).map(classes::of).forEach(keys::addAll);
            }
        });
        return keys;
    }

    /** Tells the keys of plug-ins from others by their looks alone, for settings that are not checked yet. */
    static boolean mayNamePlugins(Map<String, String> given) {
        return given.entrySet().stream().anyMatch(ForeignClasses::mayNamePlugin);
    }

    private static boolean mayNamePlugin(Map.Entry<String, String> entry) {
        return entry.getKey().matches(".*(authorizer|policy|builder|handler|login)[.]class([.]name)?")
                && !entry.getValue().isBlank()
                && !entry.getValue().contains("org.apache.kafka.");
    }

    /** Refuses a class that cannot be loaded. A node must not start without the authorizer that its settings name. */
    static void checkLoadable(Map<String, String> given) {
        for (String key : keys(given)) {
            PluginHost.obstacleTo(key, given.get(key).strip()).ifPresent(obstacle -> {
                throw SettingsException.about(key, obstacle);
            });
        }
    }
}
