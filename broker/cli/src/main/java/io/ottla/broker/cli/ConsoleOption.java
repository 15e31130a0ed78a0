package io.ottla.broker.cli;

import io.ottla.broker.text.option.Option;
import java.util.Map;

/** The options {@code --console} and {@code --console-writes}. In a start, they give way to the keys of {@code --set}. */
final class ConsoleOption {
    static final String NAME = "--console";
    static final String WRITES = "--console-writes";
    static final int USUAL_PORT = 9405;

    private ConsoleOption() {}

    static Option<Integer> of(String description) {
        return Option.integer(NAME, "PORT", description).alone(USUAL_PORT);
    }

    static Option<Boolean> writes() {
        return Option.flag(WRITES, "With --console: lets its users change topics, settings, offsets and schemas.");
    }

    static void addTo(Map<String, String> set, int port) {
        set.putIfAbsent(LocalCluster.CONSOLE, "localhost:" + port);
    }

    static void allowWrites(Map<String, String> set) {
        set.putIfAbsent("ottla.console.writes", "all");
    }
}
