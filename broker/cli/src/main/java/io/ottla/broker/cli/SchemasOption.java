package io.ottla.broker.cli;

import io.ottla.broker.text.option.Option;
import java.util.Map;

/** The option {@code --schemas [PORT]} of {@code start} and {@code cluster}. */
final class SchemasOption {
    static final String NAME = "--schemas";
    static final String KEY = "ottla.schemas.listener";

    /** The port of Confluent's registry. */
    static final int USUAL_PORT = 8081;

    private SchemasOption() {}

    static Option<Integer> of(String description) {
        return Option.integer(NAME, "PORT", description).alone(USUAL_PORT);
    }

    /** Adds the registry's address to the keys of {@code --set}, unless they have one. */
    static void addTo(Map<String, String> set, int port) {
        set.putIfAbsent(KEY, "localhost:" + port);
    }
}
