package io.ottla.tools;

import io.ottla.broker.text.option.KafkaOptions;
import io.ottla.tools.ToolCall.CalledBy;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks a change by the rules of the short forms, before {@code ottla topics}, {@code groups} or {@code configs} lets
 * Kafka's tool make it. The rules need the broker's jars, so {@code ottla __guard} applies them in another process.
 */
final class ToolGuard {
    private static final Map<String, String> SHORT_NAMES =
            Map.of("kafka-topics", "topics", "kafka-consumer-groups", "groups", "kafka-configs", "configs");

    private ToolGuard() {}

    static boolean isNeeded(ToolCall call, List<String> arguments) {
        if (call.calledBy() != CalledBy.SHORT || !SHORT_NAMES.containsKey(call.name())) {
            return false;
        }
        KafkaOptions options = KafkaOptions.of(arguments);
        return Stream.of("create", "alter", "delete", "delete-offsets", "execute")
                        .anyMatch(options::has)
                && Stream.of("h", "help", "version").noneMatch(options::has);
    }

    /** Returns true if the tool may run. Otherwise, the guard has printed the reason. */
    static boolean allows(ToolCall call, List<String> arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("sh", call.launcher(), "__guard", SHORT_NAMES.get(call.name())));
        command.addAll(arguments);
        ProcessBuilder guard = new ProcessBuilder(command).inheritIO();
        // These options are for the broker. They may load an agent whose port is in use.
        guard.environment().remove("OTTLA_OPTS");
        return guard.start().waitFor() == 0;
    }
}
