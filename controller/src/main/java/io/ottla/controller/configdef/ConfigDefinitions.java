package io.ottla.controller.configdef;

import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The definitions of all configuration keys of one kind of resource, in Kafka's order, and then Ottla's own. Immutable. */
public final class ConfigDefinitions {

    private final String kind;
    private final Map<String, ConfigKey> keys;

    private ConfigDefinitions(String kind, ConfigKey[] keys, ConfigKey... ofOttla) {
        this.kind = kind;
        Map<String, ConfigKey> byName = LinkedHashMap.newLinkedHashMap(keys.length + ofOttla.length);
        for (ConfigKey key : keys) {
            byName.put(key.name(), key);
        }
        for (ConfigKey key : ofOttla) {
            byName.put(key.name(), key);
        }
        this.keys = Collections.unmodifiableMap(byName);
    }

    /** The keys of a broker's properties file. */
    public static ConfigDefinitions broker() {
        return Broker.DEFINITIONS;
    }

    /** The broker keys that can only be set dynamically. */
    public static ConfigDefinitions dynamicBrokerOnly() {
        return DynamicBroker.DEFINITIONS;
    }

    public static ConfigDefinitions topic() {
        return Topic.DEFINITIONS;
    }

    public static ConfigDefinitions group() {
        return Group.DEFINITIONS;
    }

    public static ConfigDefinitions clientMetrics() {
        return ClientMetrics.DEFINITIONS;
    }

    public Optional<ConfigKey> find(String name) {
        return Optional.ofNullable(keys.get(name));
    }

    /**
     * The definition of a key that the caller knows to exist.
     *
     * @throws IllegalArgumentException when there is no such key
     */
    public ConfigKey get(String name) {
        ConfigKey key = keys.get(name);
        if (key == null) {
            throw new IllegalArgumentException("no " + kind + " configuration key " + name);
        }
        return key;
    }

    public Collection<ConfigKey> keys() {
        return keys.values();
    }

    /**
     * Parses a configuration. Returns typed values for all keys, with the defaults for those that are not set. Unknown
     * names are ignored.
     *
     * @throws InvalidConfigException for the first invalid or missing value, in order of definition
     */
    public Map<String, Object> parse(Map<String, String> given) {
        Map<String, Object> values = LinkedHashMap.newLinkedHashMap(keys.size());
        for (ConfigKey key : keys.values()) {
            String name = key.name();
            values.put(name, given.containsKey(name) ? key.parse(given.get(name)) : key.valueWhenUnset());
        }
        return values;
    }

    /** The documentation of a key, read from its resource file on first use; null when there is none. */
    public String documentation(String name) {
        return Documentation.of(kind).get(name);
    }

    // Each class below creates its definitions on first use. This makes the broker's start faster.

    private static final class Broker {
        static final ConfigDefinitions DEFINITIONS = new ConfigDefinitions("broker", BrokerKeys.keys());
    }

    private static final class DynamicBroker {
        static final ConfigDefinitions DEFINITIONS = new ConfigDefinitions("broker", DynamicBrokerKeys.keys());
    }

    private static final class Topic {
        static final ConfigDefinitions DEFINITIONS =
                new ConfigDefinitions("topic", TopicKeys.keys(), OttlaConfigKeys.ofTopic());
    }

    private static final class Group {
        static final ConfigDefinitions DEFINITIONS =
                new ConfigDefinitions("group", GroupKeys.keys(), OttlaConfigKeys.ofGroup());
    }

    private static final class ClientMetrics {
        static final ConfigDefinitions DEFINITIONS = new ConfigDefinitions("client-metrics", ClientMetricsKeys.keys());
    }
}
