package io.ottla.broker.config;

import io.ottla.broker.cleaner.CleanerSettings;
import io.ottla.broker.config.provider.ConfigProviders;
import io.ottla.broker.config.provider.ResolvedKeys;
import io.ottla.broker.config.provider.WrongVariableException;
import io.ottla.broker.coordinator.InternalTopicCreation;
import io.ottla.broker.coordinator.group.GroupCoordinatorSettings;
import io.ottla.broker.coordinator.group.classic.ClassicSettings;
import io.ottla.broker.coordinator.transaction.TransactionCoordinatorSettings;
import io.ottla.broker.coordinator.transaction.TransactionSettings;
import io.ottla.broker.logs.HousekeepingIntervals;
import io.ottla.broker.net.ServerSettings;
import io.ottla.broker.sasl.OwnLogins;
import io.ottla.broker.transaction.GuardSettings;
import io.ottla.controller.configdef.BrokerConfigCheck;
import io.ottla.controller.configdef.BrokerConfigs;
import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.ConfigValues;
import io.ottla.controller.configdef.GroupDefaultsCheck;
import io.ottla.controller.configdef.InvalidConfigException;
import io.ottla.storage.log.SpaceReserve;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Turns keys and values into {@link Settings}, or throws an exception that says in one line what is wrong. Each
 * instance reads one configuration.
 */
final class SettingsReader {

    /** Defaults for keys that Kafka requires and that have only one sensible value here. */
    private static final Map<String, String> DEFAULTS = Map.of(
            "node.id", "1",
            "process.roles", "broker,controller",
            "controller.listener.names", "CONTROLLER");

    /** The pause before a refused transaction marker is sent again. Kafka has no key for this. */
    private static final int MARKERS_RETRY_MS = 100;

    /** The default of {@link Settings#metricsSeriesMax}. */
    private static final int METRICS_SERIES_MAX = 100;

    private static final int STOCK_RECEIVE_BUFFER_BYTES = 102_400;

    private final NodeKeys keys;
    private final BrokerConfigs configs;
    private final ConfigValues values;
    private final ListenerReader listeners;

    private SettingsReader(NodeKeys keys) {
        this.keys = keys;
        this.configs = BrokerConfigs.of(keys.values());
        this.values = configs.values();
        checkTogether(values);
        this.listeners = new ListenerReader(values, configs.given());
    }

    /** @param given the keys of all sources, without variables of config providers */
    static Settings read(GivenKeys given, boolean temporaryData) {
        NodeKeys keys = new NodeKeys(
                checked(given.values()),
                given.places(),
                new LinkedHashMap<>(given.sources()),
                new ArrayList<>(UnknownKeys.warnings(given.values().keySet(), given.places())));
        List<NodeSettings.NewUser> newUsers =
                given.ofBitnami().isEmpty() ? List.of() : BitnamiVariables.apply(given.ofBitnami(), keys);
        MissingFeatures.drop(keys);
        if (!keys.nameControllers()) {
            keys.warnings().addAll(ReplicationFactors.limitToOne(keys.values()));
        }
        SettingsReader reader = new SettingsReader(keys);
        reader.checkEffects();
        return reader.settings(given.newClusterId(), newUsers, temporaryData);
    }

    private void checkEffects() {
        Refusals.check(keys, values, listeners);
        new ProtectingKeys(keys, listeners).check();
        KeysWithoutEffect.warning(keys.values().keySet(), values).ifPresent(keys.warnings()::add);
        KeysWithoutEffect.accessWarning(keys.values()).ifPresent(keys.warnings()::add);
        lateHeartbeats(values).ifPresent(keys.warnings()::add);
    }

    /**
     * Replaces the variables of config providers, and then calls {@code reader}. An error about a wrong value names the
     * variable, not the value.
     *
     * @param environment the environment variables that a provider may read
     */
    static <T> T withoutVariables(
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
            throw SettingsException.wrong(name, key.sensitive() ? "[hidden]" : text, Allowed.of(key));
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

    private static Optional<String> lateHeartbeats(ConfigValues values) {
        int intervalMs = values.intValue("broker.heartbeat.interval.ms");
        int sessionMs = values.intValue("broker.session.timeout.ms");
        return intervalMs <= sessionMs / 2
                ? Optional.empty()
                : Optional.of("broker.heartbeat.interval.ms is " + intervalMs
                        + ", more than half of broker.session.timeout.ms, which is " + sessionMs
                        + ": the broker may be fenced between two heartbeats");
    }

    private Settings settings(
            Optional<String> newClusterId, List<NodeSettings.NewUser> newUsers, boolean temporaryData) {
        NodeSettings node = new NodeSettings(
                values.intValue("node.id"), roles(), values.optionalText("broker.rack"), newClusterId, newUsers);
        NetworkSettings network = network(node);
        Optional<Endpoint> metricsListener = metricsListener();
        Optional<Endpoint> consoleListener = consoleListener(node, network);
        KRaftSettings controller = controller(node, network);
        if (controller.quorum().isOpen()) {
            network = network.withOwnLogins(SecurityReader.ownLogins(
                    configs.given(), listeners, controller.quorum(), network.interBrokerListenerName()));
        }
        PortWatchSettings.check(configs.given());
        BrokerSettings broker = broker();
        OttlaKeys.compressionCheck(configs.given());
        int metricsSeriesMax = metricsSeriesMax();
        GroupCoordinatorSettings groups = groups();
        TransactionCoordinatorSettings transactions = transactions();
        GuardSettings transactionGuards = transactionGuards();
        // Comes last. An error after this line could leave a temporary folder behind.
        StorageSettings storage = storage(temporaryData);
        return new Settings(
                node,
                network,
                metricsListener,
                metricsSeriesMax,
                consoleListener,
                storage,
                controller,
                broker,
                groups,
                transactions,
                transactionGuards,
                configs,
                List.copyOf(keys.warnings()));
    }

    private Optional<Endpoint> metricsListener() {
        String text = configs.given().get(OttlaKeys.METRICS_LISTENER);
        if (text == null) {
            return Optional.empty();
        }
        Optional<Endpoint> listener = Endpoint.parse(text.strip());
        if (listener.isEmpty()) {
            throw SettingsException.wrong(OttlaKeys.METRICS_LISTENER, text, "host:port, or :port for every address");
        }
        return listener;
    }

    private int metricsSeriesMax() {
        OptionalLong given = ownNumber(OttlaKeys.METRICS_SERIES_MAX, "a whole number, at least 0");
        return (int) Math.min(Integer.MAX_VALUE, given.orElse(METRICS_SERIES_MAX));
    }

    /** The console's address, if it is set. Refused if the console can use no listener. */
    private Optional<Endpoint> consoleListener(NodeSettings node, NetworkSettings network) {
        String key = OttlaKeys.CONSOLE_LISTENER;
        String text = configs.given().get(key);
        if (text == null) {
            return Optional.empty();
        }
        Optional<Endpoint> listener = Endpoint.parse(text.strip());
        if (listener.isEmpty()) {
            throw SettingsException.wrong(key, text, "host:port, or :port for this machine alone");
        }
        if (!node.isBroker()) {
            throw SettingsException.wrong(key, text, "nothing on a node that is only a controller");
        }
        Listener unused = network.consoleSource(configs.given());
        Endpoint found = listener.get();
        return Optional.of(found.host().isEmpty() ? new Endpoint("localhost", found.port()) : found);
    }

    private Set<NodeSettings.Role> roles() {
        Set<NodeSettings.Role> roles = EnumSet.noneOf(NodeSettings.Role.class);
        values.list("process.roles")
                .forEach(role -> roles.add(NodeSettings.Role.valueOf(role.toUpperCase(Locale.ROOT))));
        return Collections.unmodifiableSet(roles);
    }

    private NetworkSettings network(NodeSettings node) {
        listeners.checkRoles(node);
        return new NetworkSettings(
                listeners.forClients(),
                listeners.forControllers(),
                node.isBroker() ? listeners.interBroker() : "",
                listeners.ofControllers(),
                server(),
                OwnLogins.NONE,
                Map.copyOf(keys.sources()));
    }

    private ServerSettings server() {
        return new ServerSettings(
                ioThreads(),
                new ServerSettings.Sockets(
                        values.intValue("socket.send.buffer.bytes"),
                        receiveBufferBytes(),
                        values.intValue("socket.listen.backlog.size")),
                ConnectionLimits.of(configs),
                new ServerSettings.Requests(
                        values.intValue("socket.request.max.bytes"), values.longValue("queued.max.request.bytes")));
    }

    /** The configured number of threads. By default three, as in Kafka, but at most one for each core. */
    private int ioThreads() {
        int threads = values.intValue("num.network.threads");
        boolean given = configs.given().containsKey("num.network.threads");
        return given ? threads : Math.min(threads, Runtime.getRuntime().availableProcessors());
    }

    /**
     * Treats Kafka's default as unset, because every stock server.properties repeats it. The kernel then sizes the
     * buffer, and enlarges it for fast connections.
     */
    private int receiveBufferBytes() {
        int bytes = values.intValue("socket.receive.buffer.bytes");
        return bytes == STOCK_RECEIVE_BUFFER_BYTES ? ServerSettings.Sockets.LEFT_TO_SYSTEM : bytes;
    }

    private StorageSettings storage(boolean temporary) {
        SpaceReserve reserve = reserve();
        List<Path> dirs = temporary ? List.of(temporaryFolder()) : logDirs(values);
        return new StorageSettings(
                dirs,
                temporary ? dirs.getFirst() : metadataLogDir(values, dirs),
                temporary,
                values.intValue("num.recovery.threads.per.data.dir"),
                moveThreads(dirs.size()),
                reserve,
                new HousekeepingIntervals(
                        values.longValue("log.retention.check.interval.ms"),
                        values.longValue("log.flush.scheduler.interval.ms"),
                        values.intValue("log.flush.offset.checkpoint.interval.ms"),
                        values.intValue("log.flush.start.offset.checkpoint.interval.ms"),
                        values.longValue("replica.high.watermark.checkpoint.interval.ms"),
                        values.intValue("producer.id.expiration.check.interval.ms")),
                values.intValue("producer.id.expiration.ms"),
                cleaner());
    }

    /** The number of threads that move replicas between data folders. By default, one thread for each folder. */
    private int moveThreads(int dirs) {
        String key = "num.replica.alter.log.dirs.threads";
        return values.get(key) == null ? dirs : values.intValue(key);
    }

    private SpaceReserve reserve() {
        OptionalLong bytes = ownNumber(OttlaKeys.DISK_RESERVE_BYTES, "a whole number of bytes, at least 0");
        return bytes.isPresent() ? new SpaceReserve(bytes) : SpaceReserve.DEFAULT;
    }

    /** The value of a key that only Ottla has; empty when it is not set. */
    private OptionalLong ownNumber(String key, String allowed) {
        String text = configs.given().get(key);
        if (text == null) {
            return OptionalLong.empty();
        }
        try {
            long number = Long.parseLong(text.strip());
            if (number >= 0) {
                return OptionalLong.of(number);
            }
        } catch (NumberFormatException noNumber) {
            // Refused below, like a negative number.
        }
        throw SettingsException.wrong(key, text, allowed);
    }

    static List<Path> logDirs(ConfigValues values) {
        String key = values.get("log.dirs") == null ? "log.dir" : "log.dirs";
        return values.list(key).stream().map(dir -> absolute(key, dir)).toList();
    }

    static Path metadataLogDir(ConfigValues values, List<Path> logDirs) {
        String key = "metadata.log.dir";
        return values.optionalText(key).map(dir -> absolute(key, dir)).orElseGet(logDirs::getFirst);
    }

    private CleanerSettings cleaner() {
        return new CleanerSettings(
                values.booleanValue("log.cleaner.enable"),
                values.intValue("log.cleaner.threads"),
                values.longValue("log.cleaner.dedupe.buffer.size"),
                values.doubleValue("log.cleaner.io.buffer.load.factor"),
                values.intValue("log.cleaner.io.buffer.size"),
                values.doubleValue("log.cleaner.io.max.bytes.per.second"),
                values.longValue("log.cleaner.backoff.ms"));
    }

    private KRaftSettings controller(NodeSettings node, NetworkSettings network) {
        return new KRaftSettings(
                new QuorumReader(values, node, network.controllerListeners()).read(),
                values.intValue("broker.heartbeat.interval.ms"),
                values.intValue("broker.session.timeout.ms"),
                values.intValue("metadata.max.idle.interval.ms"),
                values.longValue("metadata.log.max.record.bytes.between.snapshots"),
                values.longValue("metadata.log.max.snapshot.interval.ms"),
                values.booleanValue("auto.leader.rebalance.enable")
                        ? TimeUnit.SECONDS.toMillis(values.longValue("leader.imbalance.check.interval.seconds"))
                        : 0,
                values.longValue("unclean.leader.election.interval.ms"),
                new KRaftSettings.MetadataLog(
                        values.intValue("metadata.log.segment.bytes"),
                        values.longValue("metadata.log.segment.ms"),
                        values.longValue("metadata.max.retention.bytes"),
                        values.longValue("metadata.max.retention.ms"),
                        // If metadata records are lost, the node refuses to start. Its message names this offset.
                        ownNumber(
                                OttlaKeys.METADATA_ACCEPTED_END, "the offset from the message of the refused start")));
    }

    private BrokerSettings broker() {
        return new BrokerSettings(
                Runtime.getRuntime().availableProcessors(),
                values.booleanValue("auto.create.topics.enable"),
                values.booleanValue("delete.topic.enable"),
                values.intValue("num.partitions"),
                (short) values.intValue("default.replication.factor"),
                values.intValue("max.request.partition.size.limit"),
                values.intValue("fetch.max.bytes"),
                values.intValue("max.incremental.fetch.session.cache.slots"),
                values.intValue("request.timeout.ms"));
    }

    private GroupCoordinatorSettings groups() {
        return new GroupCoordinatorSettings(
                values.intValue("offsets.topic.num.partitions"),
                (short) givenOrAsManyAsBrokers("offsets.topic.replication.factor"),
                values.intValue("offsets.topic.segment.bytes"),
                values.intValue("offsets.topic.compression.codec"),
                values.intValue("offsets.commit.timeout.ms"),
                values.intValue("offset.metadata.max.bytes"),
                TimeUnit.MINUTES.toMillis(values.intValue("offsets.retention.minutes")),
                values.longValue("offsets.retention.check.interval.ms"),
                new ClassicSettings(
                        values.intValue("group.max.size"),
                        values.intValue("group.initial.rebalance.delay.ms"),
                        values.intValue("group.min.session.timeout.ms"),
                        values.intValue("group.max.session.timeout.ms")));
    }

    /**
     * The value of the key, or {@link InternalTopicCreation#AS_MANY_AS_BROKERS} if it was not set. Kafka's defaults
     * need three brokers.
     */
    private int givenOrAsManyAsBrokers(String key) {
        return configs.given().containsKey(key)
                ? ((Number) values.get(key)).intValue()
                : InternalTopicCreation.AS_MANY_AS_BROKERS;
    }

    private TransactionCoordinatorSettings transactions() {
        return new TransactionCoordinatorSettings(
                values.intValue("transaction.state.log.num.partitions"),
                (short) givenOrAsManyAsBrokers("transaction.state.log.replication.factor"),
                givenOrAsManyAsBrokers("transaction.state.log.min.isr"),
                values.intValue("transaction.state.log.segment.bytes"),
                values.intValue("request.timeout.ms"),
                new TransactionSettings(
                        values.intValue("transaction.max.timeout.ms"),
                        values.intValue("transactional.id.expiration.ms"),
                        values.intValue("transaction.abort.timed.out.transaction.cleanup.interval.ms"),
                        values.intValue("transaction.remove.expired.transaction.cleanup.interval.ms"),
                        values.intValue("add.partitions.to.txn.retry.backoff.max.ms"),
                        MARKERS_RETRY_MS,
                        values.intValue("request.timeout.ms")));
    }

    private GuardSettings transactionGuards() {
        return new GuardSettings(
                values.booleanValue("transaction.partition.verification.enable"),
                values.intValue("add.partitions.to.txn.retry.backoff.ms"),
                values.intValue("add.partitions.to.txn.retry.backoff.max.ms"));
    }

    private static Path absolute(String key, String folder) {
        if (folder.contains("${")) {
            // Otherwise the broker would create a folder such as "${HOME}", and start there without its data.
            throw SettingsException.wrong(key, folder, "a path without variables, since they are not replaced");
        }
        try {
            return Path.of(folder).toAbsolutePath().normalize();
        } catch (InvalidPathException e) {
            throw SettingsException.wrong(
                    key,
                    folder,
                    "a path that can be written in the system's encoding, " + System.getProperty("sun.jnu.encoding"));
        }
    }

    private static Path temporaryFolder() {
        try {
            return Files.createTempDirectory("ottla-");
        } catch (IOException e) {
            throw new SettingsException("cannot create a temporary folder: " + e.getMessage());
        }
    }
}
