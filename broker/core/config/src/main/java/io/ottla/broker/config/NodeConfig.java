package io.ottla.broker.config;

import io.ottla.broker.config.provider.ConfigProviders;
import io.ottla.broker.coordinator.group.GroupCoordinatorSettings;
import io.ottla.broker.coordinator.guard.GuardSettings;
import io.ottla.broker.coordinator.transaction.TransactionCoordinatorSettings;
import io.ottla.broker.data.partition.CompressionCheck;
import io.ottla.broker.net.tls.TlsSettings;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.decide.ExpectedBrokers;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * All settings of a node at its start. Immutable, and created by a {@link Builder}.
 *
 * @param configs the keys that were set explicitly, without dynamic configurations
 * @param warnings one line for each oddity that does not stop the start, such as an unknown key
 */
public record NodeConfig(
        NodeSettings node,
        NetworkSettings network,
        StorageSettings storage,
        KRaftSettings controller,
        BrokerSettings broker,
        GroupCoordinatorSettings groups,
        TransactionCoordinatorSettings transactions,
        GuardSettings transactionGuards,
        BrokerConfigs configs,
        List<String> warnings) {

    /**
     * The TLS settings of all listener names that this node uses. Empty if all are plain.
     *
     * @param current the node's configuration, which may have changed since its start
     */
    public List<TlsSettings> tls(BrokerConfigs current) {
        return network.encrypted(controller.quorum()).keySet().stream()
                .map(listener -> tls(listener, current))
                .toList();
    }

    /**
     * The TLS settings of one listener. Reads values from other files again, and so waits for the disk.
     *
     * @throws SettingsException when a value is wrong, or cannot be read
     */
    public TlsSettings tls(String listener, BrokerConfigs current) {
        return network.tls(listener, current, controller.quorum());
    }

    /**
     * The new TLS settings of the listeners whose {@code ssl.*} keys a client wants to change.
     *
     * @throws SettingsException when a key or a value is wrong
     */
    public List<TlsSettings> changedTls(BrokerConfigs before, BrokerConfigs after) {
        after.dynamicOfThis().keySet().forEach(TlsReader::checkKey);
        return network.encrypted(controller.quorum()).keySet().stream()
                .filter(listener ->
                        !TlsReader.dynamicKeys(listener, before).equals(TlsReader.dynamicKeys(listener, after)))
                .map(listener -> tls(listener, after))
                .toList();
    }

    /** True if a topic that is created without a count gets a replica for each broker, up to three. */
    public boolean replicasFollowBrokers() {
        return OttlaKeys.flag(configs.given(), ExpectedBrokers.KEY, false)
                && !configs.given().containsKey("default.replication.factor");
    }

    /** True if this node is a broker whose settings turn on remote storage, so that its logs may have a remote part. */
    public boolean hasRemoteStorage() {
        return node.isBroker() && (Boolean) configs.get(ObjectStoreKeys.ENABLE);
    }

    /** True if this node has an HTTP port at which operators see its health. */
    public boolean showsHealth() {
        return configs.given().containsKey(OttlaKeys.METRICS_LISTENER)
                || configs.given().containsKey(OttlaKeys.CONSOLE_LISTENER);
    }

    /** The compressed batches whose records the broker checks. */
    public CompressionCheck compressionCheck() {
        return OttlaKeys.compressionCheck(configs.given());
    }

    /** The interval at which a broker of a cluster reads all its records to find damage; 0 for never. */
    public long scrubIntervalMs() {
        return OttlaKeys.scrubIntervalMs(configs.given());
    }

    /** How long tombstones and markers outlast {@code delete.retention.ms} while a replica lacks them. */
    public long tombstoneHoldMs() {
        return OttlaKeys.tombstoneHoldMs(configs.given());
    }

    /** True if the age of a record counts from its arrival, where that is later than its timestamp. */
    public boolean retainsFromArrival() {
        return OttlaKeys.retainsFromArrival(configs.given());
    }

    /** The longest time for which a single broker holds deletions back after its clock has jumped ahead; 0 for no hold. */
    public long clockHoldMs() {
        return OttlaKeys.clockHoldMs(configs.given());
    }

    /** The largest size of each data folder's journal; 0 for none. */
    public long journalBytesMax() {
        return OttlaKeys.journalBytesMax(configs.given());
    }

    /** The heap that groups, producers, topics and all other state of clients may take together. */
    public long stateBytesMax() {
        return OttlaKeys.stateBytesMax(configs.given());
    }

    /** Collects keys. The last value that is set for a key counts. */
    public static final class Builder {

        /** Groups of keys with the same meaning. */
        private static final List<Set<String>> SYNONYMS = List.of(
                Set.of("log.dirs", "log.dir"),
                Set.of("log.retention.ms", "log.retention.minutes", "log.retention.hours"),
                Set.of("log.roll.ms", "log.roll.hours"),
                Set.of("log.roll.jitter.ms", "log.roll.jitter.hours"),
                Set.of("node.id", "broker.id"));

        private final Map<String, String> properties;
        private final List<FeatureKeys> features;

        /** The place of each key, for messages: {@code server.properties, line 3}. */
        private final Map<String, String> places = new LinkedHashMap<>();

        private final Map<String, ValueSource> sources = new LinkedHashMap<>();
        private final Map<String, String> ofBitnami = new LinkedHashMap<>();

        private Map<String, String> environment = System.getenv();
        private boolean temporaryData;
        private String newClusterId;

        /**
         * Starts from the keys of a {@code server.properties}.
         *
         * @param features check their own keys
         */
        public Builder(Map<String, String> base, List<FeatureKeys> features) {
            RequiredJava.check();
            this.properties = new LinkedHashMap<>(base);
            this.features = features;
        }

        /** Starts from the defaults of a single node. */
        public static Builder ofSingleNode(List<FeatureKeys> features) {
            Map<String, String> properties = new LinkedHashMap<>();
            properties.put("node.id", "1");
            properties.put("listeners", NodeDefaults.LISTENER);
            properties.put("log.dir", NodeDefaults.FOLDER);
            properties.putAll(NodeDefaults.GROUPS_START_AT_ONCE);
            return new Builder(properties, features);
        }

        Optional<String> get(String key) {
            return Optional.ofNullable(properties.get(key));
        }

        public Builder set(String key, String value) {
            properties.put(key, value);
            places.remove(key);
            sources.remove(key);
            return this;
        }

        /**
         * Adds all keys of a source. They replace earlier values, even under another name: {@code log.retention.hours}
         * from the environment replaces {@code log.retention.ms} from a file.
         */
        public Builder given(GivenKeys given) {
            SYNONYMS.stream()
                    .filter(same -> !Collections.disjoint(same, given.values().keySet()))
                    .forEach(properties.keySet()::removeAll);
            given.values().forEach(this::set);
            places.putAll(given.places());
            sources.putAll(given.sources());
            ofBitnami.putAll(given.ofBitnami());
            given.newClusterId().ifPresent(this::newClusterId);
            return this;
        }

        /** Listens for unencrypted connections on this address only; port 0 is any free one. */
        public Builder listen(String host, int port) {
            properties.remove("advertised.listeners");
            return set("listeners", "PLAINTEXT://" + new Endpoint(host, port));
        }

        /** Keeps all data in this folder. */
        public Builder data(Path folder) {
            properties.remove("log.dirs");
            properties.remove("metadata.log.dir");
            temporaryData = false;
            return set("log.dir", folder.toString());
        }

        /** Keeps all data in a new temporary folder, which is deleted when the broker is closed. */
        public Builder temporaryData() {
            temporaryData = true;
            return this;
        }

        /**
         * Sets the cluster id for empty data folders. The id may be any text. Kafka's ids are 16 random bytes in
         * base64.
         */
        public Builder newClusterId(String id) {
            newClusterId = id;
            return this;
        }

        /**
         * Sets the environment variables that {@code config.providers} may read. By default, these are the variables of
         * this process.
         */
        public Builder environment(Map<String, String> variables) {
            environment = Map.copyOf(variables);
            return this;
        }

        /** @throws SettingsException when a value is wrong, or two values contradict each other */
        public NodeConfig build() {
            Map<String, ValueSource> allSources = new LinkedHashMap<>(sources);
            if (properties.containsKey(ConfigProviders.KEY)) {
                allSources.putAll(ValueSource.ofProviders(properties, environment));
            }
            try {
                return SettingsReader.withoutVariables(
                        properties,
                        environment,
                        values -> SettingsReader.read(
                                new GivenKeys(
                                        values,
                                        places,
                                        Optional.ofNullable(newClusterId),
                                        false,
                                        allSources,
                                        ofBitnami),
                                features,
                                temporaryData));
            } catch (SettingsException e) {
                throw e.at(places);
            }
        }
    }
}
