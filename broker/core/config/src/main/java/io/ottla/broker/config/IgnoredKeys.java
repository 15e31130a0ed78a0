package io.ottla.broker.config;

import io.ottla.broker.config.provider.ConfigProviders;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds the keys of a node that Ottla accepts, but would not act on as they are written. It compares the written keys
 * with those that a start has kept, and so needs no list of bad keys. Only {@link KeysWithoutEffect}, {@link
 * LeftoverKeys} and {@link #OF_TIERING_PLUGINS} are harmless.
 */
final class IgnoredKeys {
    /** These keys tune Aiven's plug-in and Kafka's metadata manager, whose work Ottla does itself. */
    private static final String OF_TIERING_PLUGINS = "(" + ObjectStoreKeys.OF_PLUGIN + "|rlmm[.]config[.]).*";

    private static final String MECHANISMS = "sasl.enabled.mechanisms";

    private IgnoredKeys() {}

    /**
     * @param written the keys before the start
     * @param kept the keys with which the node would run
     */
    static List<String> of(Map<String, String> written, Map<String, String> kept) {
        Set<String> ignored = new TreeSet<>();
        boolean hasPlugins = ForeignClasses.mayNamePlugins(written);
        written.forEach((key, value) -> {
            if (UnknownKeys.isKnown(key) ? isReplaced(value, kept.get(key)) : !hasPlugins && !isHarmless(key)) {
                ignored.add(key);
            }
        });
        // A start takes a mechanism from a listener by giving that listener a key of its own.
        if (kept.keySet().stream().anyMatch(key -> key.endsWith("." + MECHANISMS) && !written.containsKey(key))
                && written.containsKey(MECHANISMS)) {
            ignored.add(MECHANISMS);
        }
        return List.copyOf(ignored);
    }

    /** The variables of config providers are replaced on purpose. */
    private static boolean isReplaced(String written, String kept) {
        return kept == null || (!written.contains("${") && !written.strip().equals(kept.strip()));
    }

    /** Kafka finds no key in a stray line either. The other keys have a meaning, although no list names them. */
    private static boolean isHarmless(String unknownKey) {
        return StrayLines.isStandIn(unknownKey)
                || LeftoverKeys.has(unknownKey)
                || unknownKey.matches(OF_TIERING_PLUGINS)
                || unknownKey.startsWith(ConfigProviders.KEY + ".")
                || List.of(OttlaKeys.CREATE_TOPICS, OttlaKeys.CREATE_TOPICS_SEPARATOR)
                        .contains(unknownKey);
    }
}
