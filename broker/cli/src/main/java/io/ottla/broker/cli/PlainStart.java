package io.ottla.broker.cli;

import io.ottla.broker.config.Endpoint;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Parses the usual command lines without picocli. Loading picocli would take a third of the broker's start time.
 * Picocli's classes have the format of Java 5, and the JVM cannot link such classes ahead of time. {@link
 * CommandLineModel} parses all other command lines. Each call of {@link #parse} uses its own instance.
 */
final class PlainStart {
    private Path config;
    private Path environment;
    private Path data;
    private Endpoint listen;
    private final Set<String> flags = new HashSet<>();
    private final Map<String, String> set = new LinkedHashMap<>();

    private PlainStart() {}

    /** The start that the arguments ask for; empty when {@link CommandLineModel} has to parse them. */
    static Optional<CommandLineModel.Request> parse(String... args) {
        PlainStart start = new PlainStart();
        return start.understands(args)
                ? Optional.of(new CommandLineModel.Request.Start(start.options()))
                : Optional.empty();
    }

    private StartOptions options() {
        return new StartOptions(
                Optional.ofNullable(config),
                Optional.ofNullable(environment),
                Optional.ofNullable(data),
                Optional.ofNullable(listen),
                set);
    }

    private boolean understands(String... args) {
        if (args.length == 0 || !args[0].equals("start")) {
            return false;
        }
        int next = 1;
        while (next < args.length) {
            String option = args[next++];
            if (option.equals(SchemasOption.NAME) && flags.add(option)) {
                SchemasOption.addTo(set, SchemasOption.USUAL_PORT);
            } else if (option.equals(ConsoleOption.NAME) && flags.add(option)) {
                ConsoleOption.addTo(set, ConsoleOption.USUAL_PORT);
            } else if (option.equals(ConsoleOption.WRITES) && flags.add(option)) {
                ConsoleOption.allowWrites(set);
            } else if (next == args.length || !isPlain(args[next]) || !take(option, args[next++])) {
                return false;
            }
        }
        return true;
    }

    /**
     * Returns false if the value may have a special meaning for picocli: options, quotes, files with more arguments
     * ({@code @file}), and blank text.
     */
    private static boolean isPlain(String value) {
        return !value.isBlank() && !value.startsWith("-") && !value.startsWith("@") && value.indexOf('"') < 0;
    }

    /** Returns false for an unknown option, an invalid value, or a repeated option other than {@code --set}. */
    private boolean take(String option, String value) {
        return switch (option) {
            case "--config" -> config == null && (config = path(value)) != null;
            case "--environment" -> environment == null && (environment = path(value)) != null;
            case "--data" -> data == null && (data = path(value)) != null;
            case "--listen" -> listen == null && (listen = Endpoint.parse(value).orElse(null)) != null;
            case "--set" -> putKey(value);
            default -> false;
        };
    }

    private static Path path(String text) {
        try {
            return Path.of(text);
        } catch (InvalidPathException e) {
            return null;
        }
    }

    private boolean putKey(String keyAndValue) {
        int equals = keyAndValue.indexOf('=');
        if (equals <= 0) {
            return false;
        }
        set.put(keyAndValue.substring(0, equals), keyAndValue.substring(equals + 1));
        return true;
    }
}
