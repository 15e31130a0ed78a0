package io.ottla.broker.cli;

import java.util.Map;
import picocli.CommandLine.Model.OptionSpec;

/** The option {@code --schemas [PORT]} of {@code start} and {@code cluster}. */
final class SchemasOption {
    static final String NAME = "--schemas";
    static final String KEY = "ottla.schemas.listener";

    /** The port of Confluent's registry. */
    static final int USUAL_PORT = 8081;

    private SchemasOption() {}

    static OptionSpec spec(String description) {
        return CommandLineModel.option(NAME, "PORT", description)
                .type(Integer.class)
                .arity("0..1")
                .fallbackValue(Integer.toString(USUAL_PORT))
                .build();
    }

    /** Adds the registry's address to the keys of {@code --set}, unless they have one. */
    static void addTo(Map<String, String> set, int port) {
        set.putIfAbsent(KEY, "localhost:" + port);
    }
}
