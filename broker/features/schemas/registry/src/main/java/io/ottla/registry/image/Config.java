package io.ottla.registry.image;

import io.ottla.broker.text.json.JsonFields;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The settings of a subject, a context or the whole registry.
 *
 * @param fields as in the topic, also those that only another registry knows. None is null
 */
public record Config(Map<String, Object> fields) {
    public static final String LEVEL = "compatibilityLevel";
    public static final String ALIAS = "alias";
    public static final Config EMPTY = new Config(Map.of());

    /** The settings that the registry follows, besides the level, each with its type in JSON. */
    public static final Map<String, Class<?>> TYPES = Map.of(
            ALIAS,
            String.class,
            "normalize",
            Boolean.class,
            "compatibilityGroup",
            String.class,
            "defaultMetadata",
            Map.class,
            "overrideMetadata",
            Map.class,
            "defaultRuleSet",
            Map.class,
            "overrideRuleSet",
            Map.class);

    public Config {
        Map<String, Object> given = new LinkedHashMap<>(fields);
        given.entrySet()
                .removeIf(field -> field.getValue() == null
                        || !TYPES.getOrDefault(field.getKey(), Object.class).isInstance(field.getValue()));
        fields = Collections.unmodifiableMap(given);
    }

    public Level level() {
        return text(LEVEL).flatMap(Level::named).orElse(Level.BACKWARD);
    }

    /** The subject that requests for this one go to. */
    public Optional<String> alias() {
        return text(ALIAS);
    }

    public boolean normalizes() {
        return Objects.equals(fields.get("normalize"), true);
    }

    /** The name of a property of the metadata. Only versions that agree in it are compared. */
    public Optional<String> compatibilityGroup() {
        return text("compatibilityGroup");
    }

    /** The contract of a new version, with the defaults below it and the overrides above it. */
    public Contract complete(Contract own) {
        JsonFields json = new JsonFields(fields);
        return Contract.in(json, "defaultMetadata", "defaultRuleSet")
                .overriddenBy(own)
                .overriddenBy(Contract.in(json, "overrideMetadata", "overrideRuleSet"));
    }

    public Config overriddenBy(Config stronger) {
        Map<String, Object> merged = new LinkedHashMap<>(fields);
        merged.putAll(stronger.fields);
        return new Config(merged);
    }

    public Config without(Set<String> names) {
        Map<String, Object> rest = new LinkedHashMap<>(fields);
        rest.keySet().removeAll(names);
        return new Config(rest);
    }

    private Optional<String> text(String name) {
        return fields.get(name) instanceof String text && !text.isEmpty() ? Optional.of(text) : Optional.empty();
    }
}
