package io.ottla.broker.cli;

import io.ottla.broker.config.DroppedKeys;
import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.GivenKeys;
import io.ottla.broker.config.KafkaVariables;
import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.NodeDefaults;
import io.ottla.broker.config.PropertiesFile;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.node.NodeConfigs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The options of {@code ottla start}.
 *
 * @param environment a file with default values from a container image. All other sources override them. With this
 *     option, environment variables such as {@code KAFKA_NUM_PARTITIONS} set keys, as in Kafka's images. The whole file
 *     applies if neither the variables nor {@code config} set any key, or if the file itself has lines such as {@code
 *     KAFKA_NUM_PARTITIONS=3}. Otherwise, only its data folders and addresses apply. The addresses are left out if
 *     another source sets addresses or {@code process.roles}
 * @param set single keys; they override the files, the variables and the other options
 */
record StartOptions(
        Optional<Path> config,
        Optional<Path> environment,
        Optional<Path> data,
        Optional<Endpoint> listen,
        Map<String, String> set) {

    private static final Set<String> ADDRESSES =
            Set.of("listeners", "advertised.listeners", "controller.listener.names", "listener.security.protocol.map");

    private static final Set<String> DATA_FOLDERS = Set.of("log.dirs", "log.dir");

    /**
     * The keys of the files and the variables.
     *
     * @param dropped the keys of {@code environment} that neither apply nor are set by another source
     * @param listenersOfFallback the value of {@code listeners} in {@code environment}; empty if it has none
     */
    private record Sources(NodeConfig.Builder builder, GivenKeys dropped, String listenersOfFallback) {}

    /**
     * @param variables the environment of the process
     * @throws SettingsException when the settings are invalid
     */
    NodeConfig settings(Map<String, String> variables) {
        return settings(variables, sources(variables));
    }

    /**
     * As {@link #settings}, for a node that is about to start.
     *
     * @param warnings gets a line for each kind of setting that the node does not use
     * @throws SettingsException also when the node would not use a key of {@code environment} that restricts access
     */
    NodeConfig settingsOfNode(Map<String, String> variables, List<String> warnings) {
        Sources sources = sources(variables);
        NodeConfig settings = settings(variables, sources);
        List<String> missed =
                sources.dropped().values().isEmpty() ? List.of() : new DroppedKeys(sources.dropped(), settings).check();
        if (!missed.isEmpty()) {
            warnings.add(environment.orElseThrow() + " is only a fallback, since a variable or --config sets a key."
                    + " To use its keys " + String.join(", ", missed) + ", give the file to --config too");
        }
        // An image has a controller listener ready for the containers that name a quorum.
        if (!settings.controller().quorum().isOpen()
                && !settings.network().controllerListeners().isEmpty()
                && !sources.listenersOfFallback()
                        .equals(settings.configs().given().get("listeners"))) {
            warnings.add("the listener "
                    + settings.network().controllerListeners().getFirst().name()
                    + " stays closed, since the settings name no quorum; to open it, set"
                    + " controller.quorum.bootstrap.servers to its address");
        }
        return settings;
    }

    private Sources sources(Map<String, String> variables) {
        return environment.isPresent() ? byVariables(variables) : new Sources(byFile(), GivenKeys.of(Map.of()), "");
    }

    private NodeConfig settings(Map<String, String> variables, Sources sources) {
        NodeConfig.Builder builder = sources.builder();
        data.ifPresent(builder::data);
        listen.ifPresent(address -> builder.listen(address.host(), address.port()));
        return builder.given(GivenKeys.of(set)).environment(variables).build();
    }

    /** Leaves out the values of keys, which may be secret. */
    @Override
    public String toString() {
        return "StartOptions" + List.of(config, environment, data, listen, set.keySet());
    }

    private NodeConfig.Builder byFile() {
        if (config.isEmpty()) {
            return NodeConfigs.builder();
        }
        GivenKeys keys = PropertiesFile.read(config.get());
        boolean isAllInOptions = DATA_FOLDERS.stream().anyMatch(set::containsKey)
                || (!Files.isRegularFile(config.get()) && (data.isPresent() || listen.isPresent() || !set.isEmpty()));
        if (!keys.tellAnything() && !isAllInOptions) {
            // A full disk can empty the file. The node would start without its security, or in another folder.
            throw new SettingsException(
                    config.get() + " sets no key that Ottla knows; restore the file, or start without --config");
        }
        boolean isAlone = NodeDefaults.isAlone(keys.values()) && NodeDefaults.isAlone(set);
        return NodeConfigs.builder(isAlone ? NodeDefaults.GROUPS_START_AT_ONCE : Map.of())
                .given(keys);
    }

    private Sources byVariables(Map<String, String> variables) {
        GivenKeys ofProcess = KafkaVariables.read(variables);
        Optional<GivenKeys> mounted = config.map(PropertiesFile::read);
        GivenKeys fallback = PropertiesFile.read(environment.orElseThrow());
        boolean anythingGiven = ofProcess.tellAnything()
                || mounted.filter(GivenKeys::tellAnything).isPresent();
        NodeConfig.Builder builder = NodeConfigs.builder(Map.of());
        Set<String> dropped = new HashSet<>();
        if (!anythingGiven || fallback.byVariables()) {
            builder.given(fallback);
        } else {
            dropped.addAll(fallback.values().keySet());
            dropped.removeAll(DATA_FOLDERS);
            // The default folder may be on no volume. Its data would then be lost with the container.
            builder.given(fallback.only(DATA_FOLDERS));
            if (!hasAddresses(ofProcess)
                    && !hasAddresses(GivenKeys.of(set))
                    && mounted.filter(StartOptions::hasAddresses).isEmpty()) {
                // Without these addresses, clients would get an address that works only inside the container.
                builder.given(fallback.only(ADDRESSES));
                dropped.removeAll(ADDRESSES);
            }
        }
        if (dropped.contains("listeners") && isOpen(fallback)) {
            // An image must stay open: a published port does not lead to the container's loopback address.
            builder.set("listeners", "PLAINTEXT://:9092");
        }
        mounted.ifPresent(builder::given);
        mounted.ifPresent(keys -> dropped.removeAll(keys.values().keySet()));
        // The listeners that follow from KAFKA_ADVERTISED_LISTENERS have no place, since nobody has set them.
        dropped.removeAll(ofProcess.places().keySet());
        dropped.removeAll(set.keySet());
        listen.ifPresent(address -> dropped.remove("listeners"));
        builder.given(ofProcess);
        String advertised = ofProcess.values().getOrDefault("advertised.listeners", "");
        if (!isOpen(fallback)
                && !ofProcess.places().containsKey("listeners")
                && !advertised.isBlank()
                && NodeDefaults.areLoopback(advertised)) {
            builder.set("listeners", advertised);
        }
        return new Sources(builder, fallback.only(dropped), fallback.values().getOrDefault("listeners", ""));
    }

    private static boolean isOpen(GivenKeys keys) {
        return keys.values().containsKey("listeners")
                && !NodeDefaults.areLoopback(keys.values().get("listeners"));
    }

    /** True if these keys need no addresses from the image. Keys with {@code process.roles} describe a whole node. */
    private static boolean hasAddresses(GivenKeys keys) {
        return keys.values().containsKey("process.roles") || ADDRESSES.stream().anyMatch(keys.values()::containsKey);
    }
}
