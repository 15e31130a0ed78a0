package io.ottla.broker.cli;

import io.ottla.broker.config.NodeConfig;
import io.ottla.broker.config.SettingsException;
import io.ottla.broker.text.option.Arguments;
import io.ottla.broker.text.option.Option;
import io.ottla.broker.tier.TierKeys;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** The options by which a command finds the bucket of tiered storage. */
final class BucketOptions {
    static final Option<Path> CONFIG =
            Option.path("--config", "FILE", "A broker's settings, which name the bucket. Required, or --environment.");
    static final Option<Path> ENVIRONMENT = Option.path(
            "--environment",
            "FILE",
            "In a container: reads the variables KAFKA_* too, as 'ottla start' does. FILE is /etc/kafka/docker/server.properties.");

    private BucketOptions() {}

    /** Reads the settings of a broker that has tiered storage. */
    static NodeConfig settings(Arguments parsed, Map<String, String> variables) {
        Optional<Path> config = parsed.value(CONFIG);
        Optional<Path> environment = parsed.value(ENVIRONMENT);
        Path file = config.or(() -> environment).orElseThrow(() -> parsed.wrongUse(CONFIG + " is missing"));
        NodeConfig settings =
                new StartOptions(config, environment, Optional.empty(), Optional.empty(), Map.of()).settings(variables);
        if (TierKeys.settingsOf(settings).isEmpty()) {
            throw new SettingsException(
                    file + " does not turn on tiered storage; it needs remote.log.storage.system.enable=true, and"
                            + " rsm.config.storage.s3.bucket.name or rsm.config.storage.root");
        }
        return settings;
    }
}
