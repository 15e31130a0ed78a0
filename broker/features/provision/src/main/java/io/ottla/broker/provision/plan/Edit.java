package io.ottla.broker.provision.plan;

import io.ottla.controller.configdef.ConfigDefinitions;
import io.ottla.controller.configdef.ConfigKey;
import io.ottla.controller.configdef.InvalidConfigException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The change of one key among a resource's own settings or quotas. An absent value is not set. */
public record Edit<V>(String key, Optional<V> before, Optional<V> after) {
    /** The edits that turn one map into the other, in the order of the keys. */
    static <V> List<Edit<V>> between(Map<String, V> found, Map<String, V> wanted) {
        return Stream.concat(found.keySet().stream(), wanted.keySet().stream())
                .distinct()
                .sorted()
                .map(key -> new Edit<>(key, Optional.ofNullable(found.get(key)), Optional.ofNullable(wanted.get(key))))
                .filter(edit -> !edit.before.equals(edit.after))
                .toList();
    }

    /** Like {@link #between}, but compares by meaning: a broker describes {@code 0.50} as {@code 0.5}. */
    public static List<Edit<String>> ofSettings(
            ConfigDefinitions keys, Map<String, String> found, Map<String, String> wanted) {
        return between(found, wanted).stream()
                .filter(edit -> keys.find(edit.key)
                        .filter(key -> keepsMeaning(key, edit))
                        .isEmpty())
                .toList();
    }

    private static boolean keepsMeaning(ConfigKey key, Edit<String> edit) {
        try {
            return edit.before.map(text -> meaning(key, text)).equals(edit.after.map(text -> meaning(key, text)));
        } catch (InvalidConfigException leftToTheClusterToJudge) {
            return false;
        }
    }

    /** The order of a list, as in {@code cleanup.policy=delete,compact}, means nothing for topics and groups. */
    private static Object meaning(ConfigKey key, String text) {
        Object value = key.parse(text);
        return value instanceof List<?> items ? Set.copyOf(items) : value;
    }

    static <V> String text(List<Edit<V>> edits, Function<V, String> shown) {
        return edits.stream().map(edit -> edit.text(shown)).collect(Collectors.joining(", "));
    }

    private String text(Function<V, String> shown) {
        return after.map(value -> key + "=" + shown.apply(value)).orElse("reset " + key)
                + before.map(value -> " (was " + shown.apply(value) + ")").orElse("");
    }
}
