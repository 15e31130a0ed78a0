package io.ottla.controller.configdef;

import io.ottla.wire.api.ErrorCode;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Checks changes to the configuration of a running broker (KIP-226). Unknown keys are allowed, as in Kafka. */
public final class DynamicBrokerCheck {

    private static final Set<String> PER_LISTENER_ONLY = GeneratedSynonyms.perListenerOnly();

    /** The only keys that can be set for all brokers at once with a prefix such as {@code listener.name.inside.}. */
    private static final Set<String> LISTENER_LIMITS =
            Set.of("max.connections", "max.connection.creation.rate", "num.network.threads");

    /** The numbers of threads. One change may at most double or halve them. */
    private static final List<String> THREAD_COUNTS = List.of(
            "num.network.threads",
            "num.io.threads",
            "num.replica.fetchers",
            "num.recovery.threads.per.data.dir",
            "background.threads",
            "log.cleaner.threads",
            "remote.log.reader.threads",
            "remote.log.manager.copier.thread.pool.size",
            "remote.log.manager.expiration.thread.pool.size",
            "remote.log.manager.follower.thread.pool.size");

    /** Matches login settings, such as {@code sasl.jaas.config} and {@code listener.name.inside.sasl.jaas.config}. */
    private static final Pattern LOGIN_KEY = Pattern.compile("(listener\\.name\\.[^.]+\\.([^.]+\\.)?)?sasl\\..*");

    /** Matches Ottla's own settings, which only a start reads. The others are the racks of clients, the teams, and what the commands for balancing and mirrors leave. */
    private static final Pattern OWN_SETTING = Pattern.compile(
            "ottla\\.((?!client\\.rack\\.ranges$|balance\\.|team\\.|mirror\\.[^.]+\\.(topics|groups|acls|throttle|cluster\\.id)$).+"
                    + "|balance\\.bytes\\.per\\.second)");

    /** Matches misspellings of {@link RackRanges#KEY}, the only own key of brokers that is about racks or ranges. */
    private static final Pattern LIKE_RACK_RANGES = Pattern.compile("ottla\\.(.*\\.)?(racks?|ranges?)(\\..*)?");

    private DynamicBrokerCheck() {}

    /**
     * Checks a whole dynamic configuration.
     *
     * @param after the dynamic values after the change
     * @param ofThis true for the values of this broker, false for those of all brokers
     * @param current the broker's configuration before the change
     * @throws InvalidConfigException when the change is refused. The message is Kafka's, except for changes that only
     *     Ottla refuses
     */
    public static void check(Map<String, String> after, boolean ofThis, BrokerConfigs current) {
        refuse(after.keySet(), DynamicBrokerCheck::readOnly, "Cannot update these configs dynamically");
        refuse(
                after.keySet(),
                PER_LISTENER_ONLY::contains,
                "These security configs can be dynamically updated only per-listener using the listener prefix");
        after.forEach((name, value) ->
                dynamicKey(BrokerSynonyms.withoutListener(name)).ifPresent(key -> parse(key, value)));
        checkRackRanges(after.get(RackRanges.KEY));
        refuseRepeatedEntries(after, ofThis ? current.dynamicOfThis() : current.dynamicOfAll());
        if (!ofThis) {
            refuse(
                    after.keySet(),
                    DynamicBrokerCheck::perBroker,
                    "Cannot update these configs at default cluster level, broker id must be specified");
        }
        BrokerConfigs proposed = current.proposing(after, ofThis);
        try {
            GroupDefaultsCheck.check(proposed.values());
            // As in Kafka, a change of the topics' defaults is checked even without tiered storage.
            ConfigValues topicDefaults = proposed.topicValues(Map.of());
            if ((Boolean) proposed.get(TierConfigCheck.SYSTEM)
                    || !topicDefaults.equals(current.topicValues(Map.of()))) {
                TierConfigCheck.checkLimits(topicDefaults, "log.");
            }
        } catch (InvalidConfigException e) {
            throw new InvalidConfigException(ErrorCode.INVALID_REQUEST, e.getMessage());
        }
        try {
            BrokerConfigCheck.check(proposed.values());
        } catch (InvalidConfigException e) {
            throw new InvalidConfigException(ErrorCode.INVALID_REQUEST, "requirement failed: " + e.getMessage());
        }
        checkListeners(current, proposed);
        checkThreads(current, proposed);
        refuseUnsupportedChanges(after, current, proposed);
    }

    /**
     * Refuses changes that Ottla can apply only at a restart, or not at all. Accepting them, as Kafka does, would
     * mislead the client.
     */
    private static void refuseUnsupportedChanges(
            Map<String, String> after, BrokerConfigs current, BrokerConfigs proposed) {
        for (String name : List.of("listeners", "listener.security.protocol.map")) {
            if (!Objects.equals(current.get(name), proposed.get(name))) {
                throw onlyAtRestart(name);
            }
        }
        after.forEach((name, value) -> {
            if ((LOGIN_KEY.matcher(name).matches() || OWN_SETTING.matcher(name).matches())
                    && !value.equals(current.given().get(name))) {
                throw LIKE_RACK_RANGES.matcher(name).matches()
                        ? new InvalidConfigException(
                                ErrorCode.INVALID_REQUEST,
                                "there is no key " + name + "; did you mean " + RackRanges.KEY + "?")
                        : onlyAtRestart(name);
            }
        });
        for (String name : List.of(
                "config.providers", "metric.reporters", "principal.builder.class", "ssl.engine.factory.class")) {
            Object wanted = proposed.get(name);
            if (!Objects.equals(current.get(name), wanted)
                    && !Objects.equals(
                            wanted, ConfigDefinitions.broker().get(name).defaultValue())) {
                throw name.equals("config.providers")
                        ? onlyAtRestart(name)
                        : new InvalidConfigException(
                                ErrorCode.INVALID_REQUEST,
                                name + " cannot be set, since Ottla loads plug-ins only at its start");
            }
        }
    }

    private static InvalidConfigException onlyAtRestart(String name) {
        return new InvalidConfigException(
                ErrorCode.INVALID_REQUEST,
                name + " cannot be changed while the broker runs. Edit the broker's file and restart it");
    }

    /** Leaves out the entries whose key cannot be set, or whose value is invalid. */
    static Map<String, String> usable(Map<String, String> configs, boolean ofThis) {
        Map<String, String> usable = new LinkedHashMap<>();
        configs.forEach((name, value) -> {
            boolean settable = !readOnly(name) && !PER_LISTENER_ONLY.contains(name) && (ofThis || !perBroker(name));
            if (settable && hasValidValue(name, value)) {
                usable.put(name, value);
            }
        });
        return usable;
    }

    private static void refuse(Collection<String> names, Predicate<String> refused, String why) {
        List<String> those = names.stream().filter(refused).toList();
        if (!those.isEmpty()) {
            throw new InvalidConfigException(ErrorCode.INVALID_REQUEST, why + ": " + those);
        }
    }

    private static boolean readOnly(String name) {
        return ConfigDefinitions.broker()
                .find(name)
                .filter(key -> key.updateMode() == UpdateMode.READ_ONLY)
                .isPresent();
    }

    /**
     * Tells if a key can be set for single brokers only. This holds for all keys with a listener's prefix, except
     * {@link #LISTENER_LIMITS}.
     */
    private static boolean perBroker(String name) {
        String base = BrokerSynonyms.withoutListener(name);
        Optional<UpdateMode> mode = dynamicKey(base).map(ConfigKey::updateMode);
        return base.equals(name)
                ? mode.filter(UpdateMode.PER_BROKER::equals).isPresent()
                : mode.filter(UpdateMode.CLUSTER_WIDE::equals).isEmpty() || !LISTENER_LIMITS.contains(base);
    }

    private static boolean hasValidValue(String name, String value) {
        Optional<ConfigKey> key = dynamicKey(BrokerSynonyms.withoutListener(name));
        try {
            key.ifPresent(known -> checkValue(known, value));
            if (name.equals(RackRanges.KEY)) {
                checkRackRanges(value);
            }
            return true;
        } catch (InvalidConfigException e) {
            return false;
        }
    }

    private static Optional<ConfigKey> dynamicKey(String name) {
        return ConfigDefinitions.dynamicBrokerOnly()
                .find(name)
                .or(() ->
                        ConfigDefinitions.broker().find(name).filter(key -> key.updateMode() != UpdateMode.READ_ONLY));
    }

    private static void parse(ConfigKey key, String value) {
        try {
            checkValue(key, value);
        } catch (InvalidConfigException e) {
            throw new InvalidConfigException(ErrorCode.INVALID_REQUEST, e.getMessage());
        }
    }

    /**
     * Refuses a list such as {@code delete,delete}, although a file or a topic may have it. A list that is already stored
     * stays allowed, so that other keys can still be changed.
     */
    private static void refuseRepeatedEntries(Map<String, String> after, Map<String, String> stored) {
        refuse(
                after.keySet(),
                name -> !Objects.equals(after.get(name), stored.get(name))
                        && dynamicKey(BrokerSynonyms.withoutListener(name))
                                .filter(key -> repeatsAnEntry(key, after.get(name)))
                                .isPresent(),
                "These lists have an entry more than once");
    }

    private static boolean repeatsAnEntry(ConfigKey key, String value) {
        return key.rule() instanceof ConfigRule.ListOf
                && value != null
                && key.type().parse(key.name(), value) instanceof List<?> entries
                && Set.copyOf(entries).size() < entries.size();
    }

    private static void checkValue(ConfigKey key, String value) {
        key.parse(value);
        if (key.name().equals(AddressLimits.KEY) && AddressLimits.parse(value).isEmpty()) {
            throw InvalidConfigException.of(key.name(), value, "Expected " + AddressLimits.ALLOWED);
        }
    }

    /** @param value null if the key is not set */
    private static void checkRackRanges(String value) {
        try {
            if (value != null) {
                RackRanges unused = RackRanges.parse(value);
            }
        } catch (IllegalArgumentException wrong) {
            throw new InvalidConfigException(
                    ErrorCode.INVALID_REQUEST,
                    "Invalid value for " + RackRanges.KEY + ": " + wrong.getMessage() + ". Expected "
                            + RackRanges.ALLOWED);
        }
    }

    /** Refuses new connection limits below 1. No client could connect to raise the limit again. */
    private static void checkListeners(BrokerConfigs current, BrokerConfigs proposed) {
        for (String listener : listeners(current.values())) {
            for (String name : List.of("max.connections", "max.connection.creation.rate")) {
                int after = limitOf(listener, name, proposed);
                if (after < 1 && after != limitOf(listener, name, current)) {
                    throw new InvalidConfigException(
                            ErrorCode.INVALID_REQUEST,
                            "Invalid value org.apache.kafka.common.config.ConfigException: Invalid " + name + " "
                                    + after + " for configuration Invalid dynamic configuration");
                }
            }
        }
    }

    /** The names of the listeners for clients and brokers. */
    private static List<String> listeners(ConfigValues values) {
        List<String> ofController = values.list("controller.listener.names");
        return values.list("listeners").stream()
                .map(listener -> listener.split(":", 2)[0])
                .filter(name -> !ofController.contains(name))
                .toList();
    }

    private static int limitOf(String listener, String name, BrokerConfigs configs) {
        String own = configs.given().get("listener.name." + listener.toLowerCase(Locale.ROOT) + "." + name);
        return (Integer)
                (own == null
                        ? configs.get(name)
                        : ConfigDefinitions.broker().get(name).parse(own));
    }

    private static void checkThreads(BrokerConfigs current, BrokerConfigs proposed) {
        for (String name : THREAD_COUNTS) {
            int before = (Integer) current.get(name);
            int after = (Integer) proposed.get(name);
            if (after != before && (after < 1 || after < before / 2 || after > before * 2)) {
                throw new InvalidConfigException(ErrorCode.INVALID_REQUEST, "Invalid dynamic configuration");
            }
        }
    }
}
