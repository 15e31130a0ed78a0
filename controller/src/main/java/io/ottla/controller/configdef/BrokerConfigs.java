package io.ottla.controller.configdef;

import io.ottla.controller.image.ClusterImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The effective configuration of one broker. A key's value is the first of these that is set: the dynamic value of this
 * broker, the dynamic value for all brokers, the value in the broker's file, the default (KIP-226). Immutable.
 *
 * <p>Topics and groups take the values of their unset keys from here.
 */
public final class BrokerConfigs {

    private static final Map<String, List<Synonym>> TOPIC_SYNONYMS = GeneratedSynonyms.topic();
    private static final Map<String, String> GROUP_SYNONYMS = GeneratedSynonyms.group();

    private final Map<String, String> file;
    private final Map<String, String> dynamicOfAll;
    private final Map<String, String> dynamicOfThis;
    private final Map<String, String> given;
    /** Computed on first use and then kept, since a single request may ask for a hundred thousand topics. */
    private volatile Map<String, Object> topicDefaults;

    private BrokerConfigs(
            Map<String, String> file, Map<String, String> dynamicOfAll, Map<String, String> dynamicOfThis) {
        this.file = file;
        this.dynamicOfAll = dynamicOfAll;
        this.dynamicOfThis = dynamicOfThis;
        Map<String, String> merged = new LinkedHashMap<>(file);
        override(merged, dynamicOfAll);
        override(merged, dynamicOfThis);
        this.given = Collections.unmodifiableMap(merged);
    }

    /**
     * Creates the configuration of a broker without dynamic values.
     *
     * @param file the content of the broker's properties file
     */
    public static BrokerConfigs of(Map<String, String> file) {
        Map<String, String> both = new LinkedHashMap<>(file);
        // Both names stand for the same setting.
        String nodeId = both.getOrDefault("node.id", both.get("broker.id"));
        if (nodeId != null) {
            both.putIfAbsent("node.id", nodeId);
            both.putIfAbsent("broker.id", nodeId);
        }
        return new BrokerConfigs(Collections.unmodifiableMap(both), Map.of(), Map.of());
    }

    /** A copy with other dynamic values for all brokers. Read-only keys and invalid values are ignored. */
    public BrokerConfigs withDynamicOfAll(Map<String, String> configs) {
        return new BrokerConfigs(file, DynamicBrokerCheck.usable(configs, false), dynamicOfThis);
    }

    /** A copy with other dynamic values for this broker. Read-only keys and invalid values are ignored. */
    public BrokerConfigs withDynamicOfThis(Map<String, String> configs) {
        return new BrokerConfigs(file, dynamicOfAll, DynamicBrokerCheck.usable(configs, true));
    }

    /** A copy with the dynamic values that {@code image} holds for broker {@code brokerId}, and for all brokers. */
    public BrokerConfigs at(ClusterImage image, int brokerId) {
        return withDynamicOfAll(image.configs().ofCluster())
                .withDynamicOfThis(image.configs().ofBroker(brokerId));
    }

    /**
     * A copy with the dynamic values that a change would lead to, including invalid ones. Serves to check the change.
     *
     * @param configs all dynamic values after the change
     * @param ofThis true for the values of this broker, false for those of all brokers
     */
    public BrokerConfigs proposing(Map<String, String> configs, boolean ofThis) {
        return ofThis
                ? new BrokerConfigs(file, dynamicOfAll, configs)
                : new BrokerConfigs(file, configs, dynamicOfThis);
    }

    private static void override(Map<String, String> merged, Map<String, String> overrides) {
        for (Map.Entry<String, String> entry : overrides.entrySet()) {
            // A dynamic log.roll.ms overrides not only log.roll.ms in the file, but also log.roll.hours.
            BrokerSynonyms.of(entry.getKey()).forEach(merged::remove);
            merged.put(entry.getKey(), entry.getValue());
        }
    }

    /** The values of all keys that are set. Defaults are left out. */
    public Map<String, String> given() {
        return given;
    }

    /** True if any key belongs to a mirror. */
    public boolean namesSources() {
        for (String key : given.keySet()) {
            if (key.startsWith(OttlaConfigKeys.OF_MIRRORS)) {
                return true;
            }
        }
        return false;
    }

    /** The dynamic values for all brokers. They are valid, except in a copy by {@link #proposing}. */
    public Map<String, String> dynamicOfAll() {
        return dynamicOfAll;
    }

    /** The dynamic values for this broker. They are valid, except in a copy by {@link #proposing}. */
    public Map<String, String> dynamicOfThis() {
        return dynamicOfThis;
    }

    /**
     * The typed value of a key.
     *
     * @throws InvalidConfigException when the configured text is not a valid value
     */
    public Object get(String name) {
        ConfigKey key = ConfigDefinitions.broker().get(name);
        String text = given.get(name);
        return text == null ? key.defaultValue() : key.parse(text);
    }

    /** The typed values of all broker keys. */
    public ConfigValues values() {
        return new ConfigValues(ConfigDefinitions.broker().parse(given));
    }

    /**
     * The typed values of all keys of a topic. They may be out of range: Kafka 3.9 has stored smaller segment sizes than
     * are allowed today.
     *
     * @param overrides the topic's own configurations
     */
    public ConfigValues topicValues(Map<String, String> overrides) {
        Map<String, Object> values = values(ConfigDefinitions.topic(), topicDefaults(), overrides);
        String flushes = given.get(OttlaConfigKeys.ACKS_ALL_FLUSH);
        if (flushes != null && overrides.get(OttlaConfigKeys.ACKS_ALL_FLUSH) == null) {
            values.put(OttlaConfigKeys.ACKS_ALL_FLUSH, Boolean.parseBoolean(flushes.strip()));
        }
        if ((Long) values.get(OttlaConfigKeys.DELIVERY_DELAY_MS) > 0) {
            // A producer's timestamp could skip the delay, or block the partition.
            values.put("message.timestamp.type", "LogAppendTime");
        }
        return new ConfigValues(values);
    }

    /**
     * The typed values of all keys of a group, as DescribeConfigs reports them.
     *
     * @param overrides the group's own configurations
     */
    public ConfigValues groupValues(Map<String, String> overrides) {
        Map<String, String> texts = new HashMap<>(overrides);
        shareDefaults(overrides).forEach((name, setting) -> texts.putIfAbsent(name, setting.value()));
        return new ConfigValues(values(ConfigDefinitions.group(), groupDefaults(), texts));
    }

    /** The settings of {@link ShareGroupDefaults} that apply to a group, by the group's key. */
    Map<String, ConfigDescription.Synonym> shareDefaults(Map<String, String> overrides) {
        return ShareGroupDefaults.in(file, overrides);
    }

    /**
     * The values that the group coordinator uses. These are the {@link #groupValues}, but within the broker's limits.
     */
    public ConfigValues groupValuesInForce(Map<String, String> overrides) {
        return GroupConfigCheck.withinBounds(groupValues(overrides), this);
    }

    private static Map<String, Object> values(
            ConfigDefinitions definitions, Map<String, Object> defaults, Map<String, String> overrides) {
        Map<String, Object> values = new LinkedHashMap<>(defaults);
        for (ConfigKey key : definitions.keys()) {
            String text = overrides.get(key.name());
            if (text != null) {
                values.put(key.name(), key.parseUnchecked(text));
            } else {
                values.putIfAbsent(key.name(), key.defaultValue());
            }
        }
        return values;
    }

    /** The defaults of the topic keys that depend on broker keys, such as {@code retention.ms}. */
    Map<String, Object> topicDefaults() {
        Map<String, Object> known = topicDefaults;
        if (known == null) {
            known = findTopicDefaults();
            topicDefaults = known;
        }
        return known;
    }

    private Map<String, Object> findTopicDefaults() {
        Map<String, Object> defaults = new HashMap<>();
        TOPIC_SYNONYMS.forEach((name, synonyms) -> defaults.put(name, topicDefault(synonyms)));
        // Any negative time means no limit.
        defaults.computeIfPresent("retention.ms", (name, value) -> Math.max(-1L, (Long) value));
        return Collections.unmodifiableMap(defaults);
    }

    private Object topicDefault(List<Synonym> synonyms) {
        // The first value counts. For example, retention.ms follows log.retention.ms, then log.retention.minutes, then
        // log.retention.hours. Only log.retention.hours has a default.
        Object value = null;
        for (Synonym synonym : synonyms) {
            if (value == null) {
                value = synonym.conversion().convert(get(synonym.name()));
            }
        }
        return value;
    }

    Map<String, Object> groupDefaults() {
        Map<String, Object> defaults = new HashMap<>();
        GROUP_SYNONYMS.forEach((name, synonym) -> defaults.put(name, get(synonym)));
        return defaults;
    }

    /** The default of a topic key, if a broker key in {@code configs} sets it. */
    static Optional<String> topicValueIn(Map<String, String> configs, String topicKey) {
        for (Synonym synonym : TOPIC_SYNONYMS.getOrDefault(topicKey, List.of())) {
            String text = configs.get(synonym.name());
            if (text != null) {
                Object value = ConfigDefinitions.broker().get(synonym.name()).parse(text);
                return Optional.of(ConfigType.format(synonym.conversion().convert(value)));
            }
        }
        return Optional.empty();
    }

    /** The layer that sets the default of a topic key. */
    ConfigSource sourceOfTopicDefault(String topicKey) {
        Map<ConfigSource, Map<String, String>> layers = new LinkedHashMap<>();
        layers.put(ConfigSource.DYNAMIC_BROKER, dynamicOfThis);
        layers.put(ConfigSource.DYNAMIC_DEFAULT_BROKER, dynamicOfAll);
        layers.put(ConfigSource.STATIC_BROKER, file);
        List<Synonym> synonyms = TOPIC_SYNONYMS.getOrDefault(topicKey, List.of());
        return layers.entrySet().stream()
                .filter(layer ->
                        synonyms.stream().anyMatch(synonym -> layer.getValue().containsKey(synonym.name())))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(ConfigSource.DEFAULT);
    }

    /** The broker keys that set the default of any topic key, sorted. */
    static List<String> keysOfTopicDefaults() {
        List<String> keys = new ArrayList<>();
        for (List<Synonym> synonyms : TOPIC_SYNONYMS.values()) {
            for (Synonym synonym : synonyms) {
                keys.add(synonym.name());
            }
        }
        Collections.sort(keys);
        return keys;
    }

    /** The broker keys that set the default of a topic key. */
    public static List<String> brokerKeysOfTopic(String name) {
        return TOPIC_SYNONYMS.getOrDefault(name, List.of()).stream()
                .map(Synonym::name)
                .toList();
    }

    /** The first of the broker keys that set the default of a topic key. */
    public static Optional<String> brokerKeyOfTopic(String name) {
        return Optional.ofNullable(TOPIC_SYNONYMS.get(name))
                .map(synonyms -> synonyms.getFirst().name());
    }

    /** The broker key that sets the default of a group key. */
    public static Optional<String> brokerKeyOfGroup(String name) {
        return Optional.ofNullable(GROUP_SYNONYMS.get(name));
    }

    /**
     * Lists the values of a broker key and its synonyms in all layers, in order of precedence. As in Kafka, synonyms
     * before the first value of the key itself are left out. For example, the list for {@code log.retention.ms} is
     * empty when only {@code log.retention.hours} is set.
     *
     * @param sensitive hides the values
     */
    List<ConfigDescription.Synonym> synonyms(String name, boolean sensitive) {
        List<String> names = BrokerSynonyms.withListeners(name);
        List<ConfigDescription.Synonym> synonyms = new ArrayList<>();
        addSynonyms(synonyms, names, dynamicOfThis, ConfigSource.DYNAMIC_BROKER);
        addSynonyms(synonyms, names, dynamicOfAll, ConfigSource.DYNAMIC_DEFAULT_BROKER);
        addSynonyms(synonyms, names, file, ConfigSource.STATIC_BROKER);
        for (String each : names) {
            ConfigDefinitions.broker()
                    .find(each)
                    .map(ConfigKey::defaultText)
                    .ifPresent(text -> synonyms.add(new ConfigDescription.Synonym(each, text, ConfigSource.DEFAULT)));
        }
        return synonyms.stream()
                .dropWhile(mention -> !mention.name().equals(name))
                .map(mention -> sensitive ? mention.withoutValue() : mention)
                .toList();
    }

    private static void addSynonyms(
            List<ConfigDescription.Synonym> synonyms,
            List<String> names,
            Map<String, String> layer,
            ConfigSource source) {
        for (String name : names) {
            String value = layer.get(name);
            if (value != null) {
                synonyms.add(new ConfigDescription.Synonym(name, value, source));
            }
        }
    }
}
