package io.ottla.registry.image;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.broker.text.json.JsonFields;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The metadata and the rules of a schema, as JSON objects. The registry stores and merges them, and clients apply them.
 * Either may be missing, which differs from being empty.
 */
public record Contract(Optional<Map<?, ?>> metadata, Optional<Map<?, ?>> ruleSet) {
    public static final Contract NONE = new Contract(Optional.empty(), Optional.empty());

    private static final String VERSION_NUMBER = "confluent:version";
    private static final List<Object> EMPTY_MEANINGS = List.of(Map.of(), Set.of());

    /** @throws IllegalArgumentException if one of the two fields is neither an object nor null */
    public static Contract in(JsonFields json, String metadata, String ruleSet) {
        return json.has(metadata) || json.has(ruleSet)
                ? new Contract(objectIn(json, metadata), objectIn(json, ruleSet))
                : NONE;
    }

    private static Optional<Map<?, ?>> objectIn(JsonFields json, String name) {
        return json.has(name) ? Optional.of(json.object(name).values()) : Optional.empty();
    }

    /** Takes each missing part from {@code earlier}. */
    public Contract orElse(Contract earlier) {
        return new Contract(metadata.or(earlier::metadata), ruleSet.or(earlier::ruleSet));
    }

    /** Merges both. Where they differ, {@code stronger} counts. */
    public Contract overriddenBy(Contract stronger) {
        return new Contract(merge(metadata, stronger.metadata), merge(ruleSet, stronger.ruleSet));
    }

    /** Tells if both say the same. Clients write a contract anew from their own classes, each in its way. */
    public boolean meansTheSameAs(Contract other) {
        return equals(other)
                || (metadata.map(Contract::meaningOf).equals(other.metadata.map(Contract::meaningOf))
                        && ruleSet.map(Contract::meaningOf).equals(other.ruleSet.map(Contract::meaningOf)));
    }

    /** Leaves out the fields that say nothing. A list of texts becomes a set, and each single value a text. */
    private static Object meaningOf(Object value) {
        if (value instanceof Map<?, ?> fields) {
            Map<Object, Object> meanings = new HashMap<>();
            fields.forEach((name, field) -> meanings.put(name, meaningOf(field)));
            meanings.values().removeIf(EMPTY_MEANINGS::contains);
            meanings.remove("disabled", "false");
            return meanings;
        }
        if (value instanceof List<?> items) {
            List<Object> meanings = items.stream().map(Contract::meaningOf).toList();
            return meanings.stream().allMatch(String.class::isInstance) ? new HashSet<>(meanings) : meanings;
        }
        if (value instanceof String) {
            return value;
        }
        String text = CompactJson.of(value);
        return text.equals("null") ? Map.of() : text;
    }

    /** Leaves out the property in which Confluent's registry notes the number of one version. */
    public Contract withoutVersionNumber() {
        if (metadata.isEmpty() || !(metadata.get().get("properties") instanceof Map<?, ?> properties)) {
            return this;
        }
        Map<Object, Object> others = new LinkedHashMap<>(properties);
        others.remove(VERSION_NUMBER);
        Map<Object, Object> changed = new LinkedHashMap<>(metadata.get());
        changed.put("properties", others);
        return new Contract(Optional.of(changed), ruleSet);
    }

    public Contract withVersionNumber(int number) {
        Map<?, ?> numbered = Map.of("properties", Map.of(VERSION_NUMBER, Integer.toString(number)));
        return overriddenBy(new Contract(Optional.of(numbered), Optional.empty()));
    }

    /** Tells if one of its rules has this type, such as {@code ENCRYPT}. */
    public boolean hasRuleOf(String type) {
        return ruleSet.stream()
                .flatMap(phases -> phases.values().stream())
                .flatMap(phase -> phase instanceof List<?> rules ? rules.stream() : Stream.empty())
                .anyMatch(rule -> rule instanceof Map<?, ?> fields && type.equals(fields.get("type")));
    }

    /** A property of the metadata. */
    public Optional<Object> property(String name) {
        return metadata.map(all -> all.get("properties") instanceof Map<?, ?> properties ? properties.get(name) : null);
    }

    /** Adds the parts that are there to a JSON object. */
    public void putInto(Map<String, Object> json) {
        metadata.ifPresent(part -> json.put("metadata", part));
        ruleSet.ifPresent(part -> json.put("ruleSet", part));
    }

    /** Both parts as text; empty for {@link #NONE}. */
    public String text() {
        return metadata.map(CompactJson::of).orElse("")
                + ruleSet.map(CompactJson::of).orElse("");
    }

    private static Optional<Map<?, ?>> merge(Optional<Map<?, ?>> weaker, Optional<Map<?, ?>> stronger) {
        return weaker.isPresent() && stronger.isPresent()
                ? Optional.of((Map<?, ?>) mergeValues(weaker.get(), stronger.get()))
                : stronger.or(() -> weaker);
    }

    /** Objects merge by their fields, rules by their names, and other lists as sets. */
    private static Object mergeValues(Object weaker, Object stronger) {
        if (weaker instanceof Map<?, ?> first && stronger instanceof Map<?, ?> second) {
            Map<Object, Object> merged = new LinkedHashMap<>(first);
            second.forEach((name, value) -> merged.put(name, mergeValues(merged.get(name), value)));
            return merged;
        }
        if (weaker instanceof List<?> first && stronger instanceof List<?> second) {
            Map<Object, Object> byName = new LinkedHashMap<>();
            Stream.concat(first.stream(), second.stream())
                    .forEach(item -> byName.put(item instanceof Map<?, ?> rule ? rule.get("name") : item, item));
            return new ArrayList<>(byName.values());
        }
        return stronger == null ? weaker : stronger;
    }
}
