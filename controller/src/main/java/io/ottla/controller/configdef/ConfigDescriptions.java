package io.ottla.controller.configdef;

import io.ottla.controller.image.AutoMinInSync;
import io.ottla.controller.image.ConfigResource;
import io.ottla.controller.team.Team;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes configurations of all kinds of resources, for answers to DescribeConfigs. Immutable, so any thread may use
 * it.
 */
public final class ConfigDescriptions {

    private final BrokerConfigs broker;

    public ConfigDescriptions(BrokerConfigs broker) {
        this.broker = broker;
    }

    /** Describes all public broker keys. Describes internal and unknown keys only if they are set for this broker. */
    public List<ConfigDescription> ofBroker() {
        List<ConfigDescription> descriptions = new ArrayList<>();
        for (ConfigKey key : ConfigDefinitions.broker().keys()) {
            if (!key.internal()) {
                String text = broker.given().get(key.name());
                Object value = text == null ? key.defaultValue() : key.parse(text);
                descriptions.add(ofBroker(key.name(), ConfigType.format(value), true));
            }
        }
        broker.given().forEach((name, value) -> {
            if (ConfigDefinitions.broker().find(name).map(ConfigKey::internal).orElse(true)) {
                descriptions.add(ofBroker(name, value, true));
            }
        });
        return descriptions;
    }

    /** Describes only the keys that are set dynamically for all brokers. */
    public List<ConfigDescription> ofAllBrokers() {
        List<ConfigDescription> descriptions = new ArrayList<>();
        broker.dynamicOfAll().forEach((name, value) -> descriptions.add(ofBroker(name, value, false)));
        return descriptions;
    }

    private ConfigDescription ofBroker(String name, String value, boolean ofThis) {
        Optional<ConfigKey> key = brokerKey(name);
        // "ottla users" reads this key, to tell if a removed user's connections end.
        boolean sensitive = sensitive(key)
                && !name.endsWith(OttlaConfigKeys.SCRAM_DISCONNECT)
                && !name.equals(OttlaConfigKeys.RETENTION_FROM_ARRIVAL)
                && !name.equals(RackRanges.KEY)
                && !name.startsWith(Team.KEY)
                && !ShareGroupDefaults.has(name);
        List<ConfigDescription.Synonym> synonyms = broker.synonyms(name, sensitive).stream()
                .filter(synonym -> ofThis || synonym.source() == ConfigSource.DYNAMIC_DEFAULT_BROKER)
                .map(synonym -> new ConfigDescription.Synonym(
                        synonym.name(), withoutLogin(name, synonym.value()), synonym.source()))
                .toList();
        return new ConfigDescription(
                name,
                sensitive ? null : withoutLogin(name, value),
                sourceOf(synonyms),
                exactBrokerKey(name).map(ConfigKey::updateMode).orElse(UpdateMode.READ_ONLY) == UpdateMode.READ_ONLY,
                sensitive,
                typeId(key),
                synonyms);
    }

    /** Returns a value for the log, which shows no more than DescribeConfigs. Only brokers have secret settings. */
    public static String withoutSecrets(ConfigResource resource, String name, String value) {
        boolean isSecret = resource.type() == ConfigResource.Type.BROKER
                && !name.startsWith(Team.KEY)
                && sensitive(brokerKey(name));
        return isSecret && value != null ? "[hidden]" : withoutLogin(name, value);
    }

    /** Hides the user and password that an address may have. */
    private static String withoutLogin(String name, String value) {
        return value != null && name.endsWith(".url") ? value.replaceFirst("//[^/?#]*@", "//[hidden]@") : value;
    }

    /**
     * Describes all keys of a topic.
     *
     * @param overrides the topic's own configurations
     */
    public List<ConfigDescription> ofTopic(Map<String, String> overrides) {
        return ofTopic(overrides, List.of());
    }

    /**
     * Like {@link #ofTopic(Map)}. A client that names {@code ottla.acks.all.flush.enable} also gets the broker's default
     * for it. Other clients do not, since tools such as MirrorMaker would copy the key to Kafka.
     */
    public List<ConfigDescription> ofTopic(Map<String, String> overrides, List<String> named) {
        ConfigValues values = broker.topicValues(overrides);
        boolean showsFlush = named.contains(OttlaConfigKeys.ACKS_ALL_FLUSH);
        return ConfigDefinitions.topic().keys().stream()
                .filter(key ->
                        isVisible(key, overrides) || (showsFlush && key.name().equals(OttlaConfigKeys.ACKS_ALL_FLUSH)))
                .map(key -> {
                    List<ConfigDescription.Synonym> defaults = BrokerConfigs.brokerKeyOfTopic(key.name())
                            .or(() -> Optional.of(key.name()).filter(OttlaConfigKeys.ACKS_ALL_FLUSH::equals))
                            .map(name -> broker.synonyms(name, key.sensitive()))
                            .orElse(List.of());
                    String value = shown(key, values, overrides);
                    return describe(key, value, overrides.containsKey(key.name()), ConfigSource.TOPIC, defaults);
                })
                .toList();
    }

    /**
     * Describes all keys of a newly created topic. As in Kafka, some sources differ from {@link #ofTopic}. For example,
     * a broker's file may set {@code log.roll.hours} but not {@code log.roll.ms}. Then this method gives
     * {@code segment.ms} the source {@link ConfigSource#STATIC_BROKER}. {@code ofTopic} gives it
     * {@link ConfigSource#DEFAULT}. The topic's own values are described as they were typed.
     */
    public List<ConfigDescription> ofNewTopic(Map<String, String> overrides) {
        return ofTopic(overrides).stream()
                .map(config -> overrides.containsKey(config.name())
                        ? config.withValue(overrides.get(config.name()))
                        : config.from(broker.sourceOfTopicDefault(config.name())))
                .toList();
    }

    /**
     * Returns the descriptions of a topic's keys with the minimum of {@link AutoMinInSync} in place of the defaults. The
     * synonyms so tell the minimum that would hold without the topic's own.
     */
    public static List<ConfigDescription> withRaisedMinInSync(List<ConfigDescription> ofTopic) {
        String raised = Integer.toString(AutoMinInSync.RAISED);
        return ofTopic.stream()
                .map(config -> config.name().equals(AutoMinInSync.KAFKAS_KEY) ? config.withDefault(raised) : config)
                .toList();
    }

    /**
     * Describes all keys of a group.
     *
     * @param overrides the group's own configurations
     */
    public List<ConfigDescription> ofGroup(Map<String, String> overrides) {
        return ofGroup(overrides, List.of());
    }

    /** Like {@link #ofGroup(Map)}. A client that names one of Ottla's keys also gets the broker's default for it. */
    public List<ConfigDescription> ofGroup(Map<String, String> overrides, List<String> named) {
        ConfigValues values = broker.groupValues(overrides);
        Map<String, ConfigDescription.Synonym> ofShares = broker.shareDefaults(overrides);
        return ConfigDefinitions.group().keys().stream()
                .filter(key -> isVisible(key, overrides)
                        || isSetForBroker(key)
                        || (ofShares.containsKey(key.name()) && named.contains(key.name())))
                .map(key -> {
                    List<ConfigDescription.Synonym> defaults = BrokerConfigs.brokerKeyOfGroup(key.name())
                            .map(name -> broker.synonyms(name, key.sensitive()))
                            .orElseGet(() -> List.of(ofShares.getOrDefault(
                                    key.name(),
                                    new ConfigDescription.Synonym(
                                            key.name(), key.defaultText(), ConfigSource.DEFAULT))));
                    String value = shown(key, values, overrides);
                    return describe(key, value, overrides.containsKey(key.name()), ConfigSource.GROUP, defaults);
                })
                .toList();
    }

    private boolean isSetForBroker(ConfigKey groupKey) {
        return BrokerConfigs.brokerKeyOfGroup(groupKey.name())
                .filter(broker.given()::containsKey)
                .isPresent();
    }

    /**
     * Describes all keys of a client metrics subscription.
     *
     * @param overrides the subscription's configurations
     */
    public static List<ConfigDescription> ofClientMetrics(Map<String, String> overrides) {
        ConfigValues values = new ConfigValues(ConfigDefinitions.clientMetrics().parse(overrides));
        return visibleKeys(ConfigDefinitions.clientMetrics(), overrides)
                .map(key -> {
                    String value = ConfigType.format(values.get(key.name()));
                    boolean own = overrides.containsKey(key.name());
                    return describe(key, value, own, ConfigSource.CLIENT_METRICS, List.of());
                })
                .toList();
    }

    private static Stream<ConfigKey> visibleKeys(ConfigDefinitions definitions, Map<String, String> overrides) {
        return definitions.keys().stream().filter(key -> isVisible(key, overrides));
    }

    /** Internal keys are visible only when they are set. */
    private static boolean isVisible(ConfigKey key, Map<String, String> overrides) {
        return !key.internal() || overrides.containsKey(key.name());
    }

    /** As in Kafka, the value of an internal key is shown as it was typed. */
    private static String shown(ConfigKey key, ConfigValues values, Map<String, String> overrides) {
        return key.internal() && overrides.containsKey(key.name())
                ? overrides.get(key.name())
                : ConfigType.format(values.get(key.name()));
    }

    private static ConfigDescription describe(
            ConfigKey key,
            String value,
            boolean own,
            ConfigSource ownSource,
            List<ConfigDescription.Synonym> defaults) {
        List<ConfigDescription.Synonym> synonyms = defaults;
        if (own) {
            synonyms = new ArrayList<>(defaults);
            synonyms.addFirst(new ConfigDescription.Synonym(key.name(), value, ownSource));
        }
        return new ConfigDescription(
                key.name(), value, sourceOf(synonyms), false, false, key.type().id(), List.copyOf(synonyms));
    }

    private static ConfigSource sourceOf(List<ConfigDescription.Synonym> synonyms) {
        return synonyms.isEmpty() ? ConfigSource.DEFAULT : synonyms.getFirst().source();
    }

    private static Optional<ConfigKey> brokerKey(String name) {
        return exactBrokerKey(name)
                .or(() -> BrokerSynonyms.withListeners(name).stream()
                        .flatMap(each -> ConfigDefinitions.broker().find(each).stream())
                        .findFirst());
    }

    private static Optional<ConfigKey> exactBrokerKey(String name) {
        return ConfigDefinitions.broker()
                .find(name)
                .or(() -> ConfigDefinitions.dynamicBrokerOnly().find(name));
    }

    /** Unknown keys count as sensitive, since they might hold a secret. */
    private static boolean sensitive(Optional<ConfigKey> key) {
        return key.map(ConfigKey::sensitive).orElse(true);
    }

    private static byte typeId(Optional<ConfigKey> key) {
        return key.map(known -> known.type().id()).orElse(ConfigType.UNKNOWN_ID);
    }
}
