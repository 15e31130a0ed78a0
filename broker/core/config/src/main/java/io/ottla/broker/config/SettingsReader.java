package io.ottla.broker.config;

import io.ottla.broker.config.provider.ConfigProviders;
import io.ottla.broker.config.provider.ForbiddenProvider;
import io.ottla.broker.config.provider.ResolvedKeys;
import io.ottla.broker.config.provider.WrongVariableException;
import io.ottla.broker.coordinator.group.GroupCoordinatorSettings;
import io.ottla.broker.coordinator.guard.GuardSettings;
import io.ottla.broker.coordinator.transaction.TransactionCoordinatorSettings;
import io.ottla.controller.configdef.BrokerConfigCheck;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.configdef.GroupDefaultsCheck;
import io.ottla.controller.configdef.InvalidConfigException;
import io.ottla.controller.configdef.OttlaConfigKeys;
import io.ottla.controller.configdef.ShareGroupDefaults;
import io.ottla.controller.decide.ExpectedBrokers;
import io.ottla.controller.image.AutoMinInSync;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Turns keys and values into {@link NodeConfig}, or throws an exception that says in one line what is wrong. Each
 * record reads its own keys; this class checks the values first, and assembles the records.
 */
public final class SettingsReader {

    /** Defaults for keys that Kafka requires and that have only one sensible value here. */
    private static final Map<String, String> DEFAULTS = Map.of(
            "node.id", "1",
            "process.roles", "broker,controller",
            "controller.listener.names", "CONTROLLER");

    private final NodeKeys keys;
    private final List<FeatureKeys> features;
    private final BrokerConfigs configs;
    private final ConfigValues values;
    private final ListenerReader listeners;

    private SettingsReader(NodeKeys keys, List<FeatureKeys> features) {
        this.keys = keys;
        this.features = features;
        this.configs = BrokerConfigs.of(keys.values());
        this.values = configs.values();
        checkTogether(values);
        checkShareDefaults(configs);
        this.listeners = new ListenerReader(values, configs.given());
    }

    /** @param given the keys of all sources, without variables of config providers */
    static NodeConfig read(GivenKeys given, List<FeatureKeys> features, boolean temporaryData) {
        NodeKeys keys = new NodeKeys(
                checked(given.values()),
                given.places(),
                new LinkedHashMap<>(given.sources()),
                new ArrayList<>(UnknownKeys.warnings(given.values(), given.places())));
        List<NodeSettings.NewUser> newUsers =
                given.ofBitnami().isEmpty() ? List.of() : BitnamiVariables.apply(given.ofBitnami(), keys);
        NodeDefaults.addTo(keys, temporaryData);
        MissingFeatures.drop(keys);
        RackKeys.dropEmpty(keys);
        for (FeatureKeys feature : features) {
            feature.addImpliedKeys(keys);
        }
        SafeDefaults.addTo(keys.values(), temporaryData);
        if (!keys.nameControllers()) {
            keys.warnings().addAll(ReplicationFactors.limitToOne(keys.values()));
        }
        if (keys.hasEnding("sasl.enabled.mechanisms")) {
            new UnsignedTokens(
                            keys,
                            new ListenerReader(BrokerConfigs.of(keys.values()).values(), keys.values()))
                    .turnOff();
        }
        SettingsReader reader = new SettingsReader(keys, features);
        reader.checkEffects();
        return reader.settings(given.newClusterId(), newUsers, temporaryData);
    }

    /** Runs those checks of {@link #read} that need neither secrets nor files. Returns the keys and their warnings. */
    static NodeKeys checkWithoutSecrets(Map<String, String> given, List<FeatureKeys> features) {
        NodeKeys keys = new NodeKeys(
                checked(given), Map.of(), Map.of(), new ArrayList<>(UnknownKeys.warnings(given, Map.of())));
        MissingFeatures.drop(keys);
        SettingsReader reader = new SettingsReader(keys, features);
        reader.checkSupport();
        reader.listeners
                .inUse()
                .forEach((name, protocol) -> SecurityReader.checkWithoutSecrets(name, protocol, keys.values()));
        KeysWithoutEffect.warning(keys.values()).ifPresent(keys.warnings()::add);
        return keys;
    }

    private void checkSupport() {
        for (FeatureKeys feature : features) {
            feature.checkSupport(keys, values);
        }
        Refusals.check(keys, values, listeners);
    }

    private void checkEffects() {
        checkSupport();
        new ProtectingKeys(keys, listeners).check();
        OpenDoors.checkAuthorizer(keys.values(), listeners);
        KeysWithoutEffect.warning(keys.values()).ifPresent(keys.warnings()::add);
        KeysWithoutEffect.accessWarning(keys.values()).ifPresent(keys.warnings()::add);
        ForbiddenProvider.refusalOfChange(keys.values()).ifPresent(keys.warnings()::add);
        for (FeatureKeys feature : features) {
            feature.warnOfIdleKeys(keys, values);
        }
        new IdleKeys(keys, values, listeners).warn();
        KRaftSettings.lateHeartbeats(values).ifPresent(keys.warnings()::add);
        keys.warnings().addAll(GroupDefaultsCheck.warnings(configs));
    }

    /**
     * Replaces the variables of config providers, and then calls {@code reader}. An error about a wrong value names the
     * variable, not the value.
     *
     * @param environment the environment variables that a provider may read
     */
    public static <T> T withoutVariables(
            Map<String, String> given, Map<String, String> environment, Function<Map<String, String>, T> reader) {
        if (given.getOrDefault("config.providers", "").isBlank()) {
            return reader.apply(given);
        }
        Map<String, String> variables = Map.of();
        try {
            ResolvedKeys resolved = ConfigProviders.resolve(given, environment);
            variables = resolved.variables();
            return reader.apply(resolved.values());
        } catch (WrongVariableException e) {
            throw SettingsException.about(e.key(), e.getMessage());
        } catch (SettingsException e) {
            throw variables.containsKey(e.key()) ? e.hidingValueOf(variables.get(e.key())) : e;
        }
    }

    /** Returns the given keys together with Ottla's own defaults, after checking each value by itself. */
    static Map<String, String> checked(Map<String, String> given) {
        Map<String, String> properties = new LinkedHashMap<>(given);
        properties.keySet().removeIf(StrayLines::isStandIn);
        if (!properties.containsKey("broker.id")) {
            properties.putIfAbsent("node.id", DEFAULTS.get("node.id"));
        }
        DEFAULTS.forEach((key, value) -> {
            if (!key.equals("node.id")) {
                properties.putIfAbsent(key, value);
            }
        });
        properties.forEach(SettingsReader::checkValue);
        return properties;
    }

    private static void checkValue(String name, String text) {
        // broker.id is another name for node.id. Its own rule allows -1, which let ZooKeeper choose an id.
        String definedAs = name.equals("broker.id") ? "node.id" : name;
        ConfigKey key = ConfigDefinitions.broker().find(definedAs).orElse(null);
        if (key == null) {
            return;
        }
        try {
            key.parse(text);
        } catch (InvalidConfigException e) {
            throw SettingsException.wrong(name, text, Allowed.of(key));
        }
    }

    private static void checkShareDefaults(BrokerConfigs configs) {
        try {
            ShareGroupDefaults.check(configs.given());
        } catch (InvalidConfigException e) {
            throw new SettingsException(e.getMessage());
        }
    }

    static void checkTogether(ConfigValues values) {
        try {
            GroupDefaultsCheck.check(values);
            BrokerConfigCheck.check(values);
        } catch (InvalidConfigException e) {
            throw new SettingsException(e.getMessage());
        }
        if (values.intValue("node.id") != values.intValue("broker.id")) {
            throw SettingsException.wrong("broker.id", values.get("broker.id"), "the same as node.id");
        }
    }

    private NodeConfig settings(
            Optional<String> newClusterId, List<NodeSettings.NewUser> newUsers, boolean temporaryData) {
        Map<String, String> given = configs.given();
        NodeSettings node = NodeSettings.of(values, newClusterId, newUsers);
        NetworkSettings network = NetworkSettings.of(node, listeners, configs, values, keys.sources());
        QuorumSettings quorum =
                new QuorumReader(values, node, network.controllerListeners()).read(OttlaKeys.foundingMs(given));
        KRaftSettings controller = KRaftSettings.of(values, given, quorum);
        if (quorum.isOpen()) {
            network = network.withOwnLogins(
                    SecurityReader.ownLogins(given, listeners, quorum, network.interBrokerListenerName()));
        }
        PortWatchSettings.check(given);
        BalanceSettings.of(given);
        RackKeys.checkRanges(keys, node);
        CoreSettings core = new CoreSettings(configs, node, network, quorum, keys.warnings()::add);
        for (FeatureKeys feature : features) {
            feature.check(core);
        }
        if (given.containsKey(TestListener.KEY)) {
            TestListener.check(given, node, network);
        }
        BrokerSettings broker = BrokerSettings.of(values, given);
        OttlaKeys.flag(given, ExpectedBrokers.KEY, false);
        OttlaKeys.flag(given, AutoMinInSync.KEY, false);
        checkKeysThatAreReadLater(given);
        GroupCoordinatorSettings groups = GroupCoordinatorSettings.of(values, given);
        TransactionCoordinatorSettings transactions = TransactionCoordinatorSettings.of(values, given);
        GuardSettings transactionGuards = GuardSettings.of(values);
        // Comes last. An error after this line could leave a temporary folder behind.
        StorageSettings storage = StorageSettings.of(values, given, temporaryData);
        return new NodeConfig(
                node,
                network,
                storage,
                controller,
                broker,
                groups,
                transactions,
                transactionGuards,
                configs,
                List.copyOf(keys.warnings()));
    }

    private static void checkKeysThatAreReadLater(Map<String, String> given) {
        HostNames.further(given);
        OttlaKeys.compressionCheck(given);
        OttlaKeys.scrubIntervalMs(given);
        OttlaKeys.tombstoneHoldMs(given);
        OttlaKeys.retainsFromArrival(given);
        OttlaKeys.clockHoldMs(given);
        OttlaKeys.journalBytesMax(given);
        OttlaKeys.stateBytesMax(given);
        OttlaKeys.flag(given, OttlaConfigKeys.ACKS_ALL_FLUSH, false);
    }
}
