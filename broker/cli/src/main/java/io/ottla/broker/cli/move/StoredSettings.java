package io.ottla.broker.cli.move;

import io.ottla.broker.config.DynamicKeys;
import io.ottla.broker.config.KeysWithoutEffect;
import io.ottla.broker.config.LeftoverKeys;
import io.ottla.broker.text.LogText;
import io.ottla.controller.configdef.ConfigDefinitions;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Judges the settings that a cluster stores for brokers, topics, groups and client metrics. A key that Ottla would not
 * act on is an obstacle, unless it is known to tune only a part that Ottla lacks, or to be a leftover.
 */
final class StoredSettings {
    /** The broker starts these threads before it reads the cluster's metadata. */
    private static final String NETWORK_THREADS = "num.network.threads";

    private StoredSettings() {}

    static List<Finding> ofBroker(String subject, Collection<String> dynamicKeys) {
        return dynamicKeys.stream()
                .filter(key -> !DynamicKeys.isFollowed(key))
                .map(key -> key.equals(NETWORK_THREADS) || key.endsWith("." + NETWORK_THREADS)
                        ? Finding.note(
                                subject,
                                "the dynamic key " + shown(key) + " has no effect; only the file's " + NETWORK_THREADS
                                        + " counts")
                        : judge(
                                subject,
                                "the dynamic key ",
                                key,
                                "Write it into each broker's file if it is needed, and delete it by kafka-configs."))
                .toList();
    }

    /** @param own the keys that are set for one topic, group or subscription of client metrics */
    static List<Finding> of(String subject, Map<String, String> own, ConfigDefinitions definitions) {
        return DynamicKeys.ignored(own, definitions).stream()
                .map(key -> judge(subject, "the key ", key, "Delete it by kafka-configs, once nothing relies on it."))
                .toList();
    }

    private static Finding judge(String subject, String kind, String key, String step) {
        return KeysWithoutEffect.of(key)
                .map(KeysWithoutEffect::reason)
                .or(() -> Optional.of(LeftoverKeys.REASON).filter(reason -> LeftoverKeys.has(key)))
                .map(reason -> Finding.note(subject, kind + shown(key) + " has no effect, since " + reason))
                .orElseGet(() -> Finding.obstacle(subject, "Ottla would ignore " + kind + shown(key), step));
    }

    private static String shown(String key) {
        return LogText.printable(key);
    }
}
