package io.ottla.broker.cli;

import io.ottla.broker.config.Settings;
import io.ottla.broker.config.SettingsException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The options by which a command finds the bucket of tiered storage. */
final class BucketOptions {
    private static final String CONFIG = "--config";
    private static final String ENVIRONMENT = "--environment";

    private BucketOptions() {}

    static void addTo(CommandSpec command) {
        command.addOption(CommandLineModel.option(
                                CONFIG,
                                "FILE",
                                "A broker's settings, which name the bucket. Required, or --environment.")
                        .type(Path.class)
                        .build())
                .addOption(CommandLineModel.option(
                                ENVIRONMENT,
                                "FILE",
                                "In a container: reads the variables KAFKA_* too, as 'ottla start' does. FILE is /etc/kafka/docker/server.properties.")
                        .type(Path.class)
                        .build());
    }

    /** Reads the settings of a broker that has tiered storage. */
    static Settings settings(ParseResult parsed, Map<String, String> variables) {
        Optional<Path> config = CommandLineModel.value(parsed, CONFIG, Path.class);
        Optional<Path> environment = CommandLineModel.value(parsed, ENVIRONMENT, Path.class);
        Path file = config.or(() -> environment)
                .orElseThrow(() -> new ParameterException(parsed.commandSpec().commandLine(), CONFIG + " is missing"));
        Settings settings =
                new StartOptions(config, environment, Optional.empty(), Optional.empty(), Map.of()).settings(variables);
        if (settings.tier().isEmpty()) {
            throw new SettingsException(
                    file + " does not turn on tiered storage; it needs remote.log.storage.system.enable=true, and"
                            + " rsm.config.storage.s3.bucket.name or rsm.config.storage.root");
        }
        return settings;
    }
}
