package io.ottla.config.codegen;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.server.config.ConfigSynonym;
import org.apache.kafka.server.config.DynamicBrokerConfig;
import org.apache.kafka.server.config.ServerTopicConfigSynonyms;

/**
 * Generates the class with the synonyms of configuration keys. For example, the broker key {@code log.retention.hours}
 * sets the default of the topic key {@code retention.ms}.
 */
final class SynonymsSource {

    private static final String TEMPLATE = """
        // Generated from Kafka's classes. Do not edit.
        package io.ottla.controller.configdef;

        import static io.ottla.controller.configdef.Synonym.Conversion.*;

        import java.util.List;
        import java.util.Map;
        import java.util.Set;

        final class GeneratedSynonyms {

            private GeneratedSynonyms() {}

            static Map<String, List<Synonym>> topic() {
                return Map.<String, List<Synonym>>ofEntries(
        %s);
            }

            static Map<String, String> group() {
                return Map.<String, String>ofEntries(
        %s);
            }

            static Map<String, List<String>> broker() {
                return Map.<String, List<String>>ofEntries(
        %s);
            }

            static Set<String> perMechanism() {
                return Set.of(%s);
            }

            static Set<String> perListenerOnly() {
                return Set.of(%s);
            }
        }
        """;

    private SynonymsSource() {}

    static String of(ConfigDef broker) {
        Map<String, String> topic = new TreeMap<>();
        ServerTopicConfigSynonyms.ALL_TOPIC_CONFIG_SYNONYMS.forEach((name, synonyms) -> topic.put(
                name,
                synonyms.stream()
                        .map(synonym ->
                                "new Synonym(%s, %s)".formatted(JavaText.quoted(synonym.name()), conversion(synonym)))
                        .collect(Collectors.joining(", ", "List.of(", ")"))));
        Map<String, String> group = new TreeMap<>();
        for (String name : GroupConfig.configNames()) {
            Optional<String> synonym = GroupConfig.brokerSynonym(name);
            synonym.ifPresent(brokerKey -> group.put(name, JavaText.quoted(brokerKey)));
        }
        Map<String, String> brokerToBroker = new TreeMap<>();
        Set<String> perMechanism = new TreeSet<>();
        for (String name : broker.names()) {
            List<String> synonyms = DynamicBrokerConfig.brokerConfigSynonyms(name, false);
            if (synonyms.size() > 1) {
                brokerToBroker.put(name, JavaText.of(synonyms));
            }
            // Some keys can be set for each SASL mechanism, such as listener.name.x.plain.sasl.jaas.config.
            String prefixed = "listener.name.x.plain." + name;
            if (DynamicBrokerConfig.brokerConfigSynonyms(prefixed, true).contains(name)) {
                perMechanism.add(name);
            }
        }
        return TEMPLATE.formatted(
                entries(topic),
                entries(group),
                entries(brokerToBroker),
                strings(perMechanism),
                strings(new TreeSet<>(DynamicBrokerConfig.DYNAMIC_SECURITY_CONFIGS)));
    }

    /** Finds the name of a conversion. Kafka's conversions are unnamed functions, told apart by their result for 1. */
    private static String conversion(ConfigSynonym synonym) {
        Function<String, String> converter = synonym.converter();
        return switch (converter.apply("1")) {
            case "1" -> "NONE";
            case "60000" -> "MINUTES_TO_MS";
            case "3600000" -> "HOURS_TO_MS";
            default -> throw new IllegalStateException("unknown conversion of " + synonym.name());
        };
    }

    private static String entries(Map<String, String> map) {
        return map.entrySet().stream()
                .map(entry ->
                        "            Map.entry(" + JavaText.quoted(entry.getKey()) + ", " + entry.getValue() + ")")
                .collect(Collectors.joining(",\n"));
    }

    private static String strings(Set<String> values) {
        return values.stream().map(JavaText::quoted).collect(Collectors.joining(", "));
    }
}
