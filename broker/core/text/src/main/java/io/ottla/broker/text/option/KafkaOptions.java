package io.ottla.broker.text.option;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The arguments of Kafka's tools for topics, groups and settings, read as those tools read them. An option has one dash
 * or two, and its value follows a blank or "=". The tool itself refuses what it does not know.
 */
public record KafkaOptions(List<Given> given) {
    private static final Set<String> WITH_VALUE = Set.of(
            "bootstrap-server",
            "bootstrap-controller",
            "command-config",
            "timeout",
            "topic",
            "topic-id",
            "config",
            "delete-config",
            "partitions",
            "replication-factor",
            "replica-assignment",
            "partition-size-limit-per-response",
            "entity-type",
            "entity-name",
            "add-config",
            "add-config-file",
            "client",
            "user",
            "broker",
            "broker-logger",
            "ip",
            "group",
            "client-metrics",
            "to-offset",
            "from-file",
            "to-datetime",
            "by-duration",
            "shift-by",
            "validate-regex");

    /**
     * @param name without dashes; empty for a word that is no option
     * @param words as they were typed
     */
    public record Given(String name, String value, List<String> words) {}

    public static KafkaOptions of(List<String> words) {
        List<Given> given = new ArrayList<>();
        int next = 0;
        while (next < words.size()) {
            int first = next++;
            String[] parts = words.get(first).split("=", 2);
            String name = parts[0].startsWith("-") ? parts[0].replaceFirst("^--?", "") : "";
            String value = parts.length == 2 ? parts[1] : "";
            if (parts.length == 1 && WITH_VALUE.contains(name) && next < words.size()) {
                value = words.get(next++);
            }
            given.add(new Given(name, value, List.copyOf(words.subList(first, next))));
        }
        return new KafkaOptions(given);
    }

    public boolean has(String name) {
        return value(name).isPresent();
    }

    public Optional<String> value(String name) {
        return all(name).stream().findFirst();
    }

    public List<String> all(String name) {
        return given.stream()
                .filter(option -> option.name().equals(name))
                .map(Given::value)
                .toList();
    }

    /**
     * The arguments that the tool gets after Ottla's guard has let them pass. They lack {@code --force}.
     *
     * @param choosesTopics true if the tool takes {@code --topic} as a {@link TopicChoice}
     */
    public List<String> forTool(boolean choosesTopics) {
        return given.stream()
                .filter(option -> !option.name().equals("force"))
                .flatMap(option -> choosesTopics
                                && option.name().equals("topic")
                                && !option.value().isEmpty()
                        ? Stream.of("--topic", TopicChoice.regex(option.value()))
                        : option.words().stream())
                .toList();
    }
}
