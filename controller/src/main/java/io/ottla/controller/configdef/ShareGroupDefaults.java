package io.ottla.controller.configdef;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Ottla's broker keys that set defaults for share groups, where Kafka has no such key. They are read from a broker's file. */
public final class ShareGroupDefaults {
    public static final String OFFSET_RESET = "ottla.group.share.auto.offset.reset";
    public static final String ISOLATION = "ottla.group.share.isolation.level";
    public static final String RETRY_BACKOFF_MS = "ottla.group.share.retry.backoff.ms";
    public static final String DEAD_LETTERS = "ottla.group.share.dead.letters.enable";

    private static final String LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    private static final String LETTER_COPY = "errors.deadletterqueue.copy.record.enable";

    private static final Map<String, String> GROUP_KEYS = Map.of(
            OFFSET_RESET,
            "share.auto.offset.reset",
            ISOLATION,
            "share.isolation.level",
            RETRY_BACKOFF_MS,
            OttlaConfigKeys.RETRY_BACKOFF_MS,
            DEAD_LETTERS,
            OttlaConfigKeys.DEAD_LETTERS);

    private ShareGroupDefaults() {}

    static boolean has(String brokerKey) {
        return GROUP_KEYS.containsKey(brokerKey);
    }

    /** @throws InvalidConfigException when a value is invalid. The message names the broker's key */
    public static void check(Map<String, String> file) {
        for (String brokerKey : List.of(OFFSET_RESET, ISOLATION, RETRY_BACKOFF_MS, DEAD_LETTERS)) {
            if (file.containsKey(brokerKey)) {
                ConfigKey key = ConfigDefinitions.group().get(GROUP_KEYS.get(brokerKey));
                key.rule().check(brokerKey, key.type().parse(brokerKey, file.get(brokerKey)));
            }
        }
    }

    /**
     * Returns the broker's settings that give a group its defaults, by the group's key.
     *
     * @param overrides the group's own configurations
     */
    static Map<String, ConfigDescription.Synonym> in(Map<String, String> file, Map<String, String> overrides) {
        Map<String, ConfigDescription.Synonym> defaults = new HashMap<>();
        GROUP_KEYS.forEach((brokerKey, groupKey) -> Optional.ofNullable(file.get(brokerKey))
                .ifPresent(text -> defaults.put(groupKey, setting(brokerKey, text))));
        String hasLetters = overrides.getOrDefault(OttlaConfigKeys.DEAD_LETTERS, file.getOrDefault(DEAD_LETTERS, ""));
        // A topic that the group names may have other readers than the source, so copies to it need the group's
        // consent.
        if (Boolean.parseBoolean(hasLetters.strip())
                && overrides.getOrDefault(LETTER_TOPIC, "").isBlank()) {
            defaults.put(LETTER_COPY, setting(DEAD_LETTERS, "true"));
        }
        return defaults;
    }

    private static ConfigDescription.Synonym setting(String brokerKey, String text) {
        return new ConfigDescription.Synonym(brokerKey, text, ConfigSource.STATIC_BROKER);
    }
}
