package io.ottla.broker.cli;

import java.util.Map;
import picocli.CommandLine.Model.OptionSpec;

/** The options {@code --console} and {@code --console-writes}. In a start, they give way to the keys of {@code --set}. */
final class ConsoleOption {
    static final String NAME = "--console";
    static final String WRITES = "--console-writes";
    static final int USUAL_PORT = 9405;

    private ConsoleOption() {}

    static OptionSpec spec(String description) {
        return CommandLineModel.option(NAME, "PORT", description)
                .type(Integer.class)
                .arity("0..1")
                .fallbackValue(Integer.toString(USUAL_PORT))
                .build();
    }

    static OptionSpec writesSpec() {
        return OptionSpec.builder(WRITES)
                .description("With --console: lets its users change topics, settings, offsets and schemas.")
                .build();
    }

    static void addTo(Map<String, String> set, int port) {
        set.putIfAbsent(LocalCluster.CONSOLE, "localhost:" + port);
    }

    static void allowWrites(Map<String, String> set) {
        set.putIfAbsent("ottla.console.writes", "all");
    }
}
