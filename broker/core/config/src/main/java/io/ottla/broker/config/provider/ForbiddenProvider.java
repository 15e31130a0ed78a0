package io.ottla.broker.config.provider;

import io.ottla.broker.security.hardening.HardeningProperty;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A config provider that {@link HardeningProperty#CONFIG_PROVIDERS} forbids. As in Kafka, a client's file with such a
 * provider is refused. A node's own file is trusted, but the node then refuses dynamic changes of its configuration,
 * since they could name the provider's variables.
 *
 * @param key the key that names the class, such as {@code config.providers.env.class}
 */
public record ForbiddenProvider(String key, String className) {

    /** Returns the forbidden providers among those that {@code config.providers} lists. */
    public static List<ForbiddenProvider> in(Map<String, String> given) {
        return Stream.of(given.getOrDefault(ConfigProviders.KEY, "").split(",", -1))
                .map(name -> ConfigProviders.KEY + "." + name.strip() + ".class")
                .filter(given::containsKey)
                .map(key -> new ForbiddenProvider(key, given.get(key).strip()))
                .filter(provider -> HardeningProperty.CONFIG_PROVIDERS.forbids(provider.className))
                .toList();
    }

    /** Returns the reason to refuse a dynamic change that would lead to these keys; empty if there is none. */
    public static Optional<String> refusalOfChange(Map<String, String> given) {
        return in(given).stream()
                .findFirst()
                .map(provider -> provider.message() + ", so this node refuses dynamic changes of its configuration");
    }

    public String message() {
        return key + " names " + className + ", which the system property "
                + HardeningProperty.CONFIG_PROVIDERS.propertyName() + " does not list";
    }
}
