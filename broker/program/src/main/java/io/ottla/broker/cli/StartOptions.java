package io.ottla.broker.cli;

import io.ottla.broker.config.Endpoint;
import io.ottla.broker.config.GivenKeys;
import io.ottla.broker.config.KafkaVariables;
import io.ottla.broker.config.PropertiesFile;
import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsException;
import java.nio.file.Path;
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
     * @param variables the environment of the process
     * @throws SettingsException when the settings are invalid
     */
    Settings settings(Map<String, String> variables) {
        Settings.Builder builder = environment.isPresent() ? byVariables(variables) : byFile();
        data.ifPresent(builder::data);
        listen.ifPresent(address -> builder.listen(address.host(), address.port()));
        return builder.given(GivenKeys.of(set)).environment(variables).build();
    }

    /** Leaves out the values of keys, which may be secret. */
    @Override
    public String toString() {
        return "StartOptions" + List.of(config, environment, data, listen, set.keySet());
    }

    private Settings.Builder byFile() {
        if (config.isEmpty()) {
            return Settings.builder();
        }
        GivenKeys keys = PropertiesFile.read(config.get());
        if (!keys.tellAnything() && data.isEmpty() && listen.isEmpty() && set.isEmpty()) {
            // The broker would start in Kafka's default folder, and its data would seem to be lost.
            throw new SettingsException(
                    config.get() + " sets no key that Ottla knows; restore the file, or start without --config");
        }
        return Settings.builder(keys);
    }

    private Settings.Builder byVariables(Map<String, String> variables) {
        GivenKeys ofProcess = KafkaVariables.read(variables);
        Optional<GivenKeys> mounted = config.map(PropertiesFile::read);
        GivenKeys fallback = PropertiesFile.read(environment.orElseThrow());
        boolean anythingGiven = ofProcess.tellAnything()
                || mounted.filter(GivenKeys::tellAnything).isPresent();
        Settings.Builder builder = Settings.builder(Map.of());
        if (!anythingGiven || fallback.byVariables()) {
            builder.given(fallback);
        } else {
            // Kafka's default folder may be on no volume. Its data would then be lost with the container.
            builder.given(fallback.only(DATA_FOLDERS));
            if (!hasAddresses(ofProcess)
                    && !hasAddresses(GivenKeys.of(set))
                    && mounted.filter(StartOptions::hasAddresses).isEmpty()) {
                // Without these addresses, clients would get an address that works only inside the container.
                builder.given(fallback.only(ADDRESSES));
            }
        }
        mounted.ifPresent(builder::given);
        return builder.given(ofProcess);
    }

    /** True if these keys need no addresses from the image. Keys with {@code process.roles} describe a whole node. */
    private static boolean hasAddresses(GivenKeys keys) {
        return keys.values().containsKey("process.roles") || ADDRESSES.stream().anyMatch(keys.values()::containsKey);
    }
}
