package io.ottla.formats.json.link;

import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Outline;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Finds the references that lead out of a schema's text. */
public final class Outlines {
    private Outlines() {}

    public static Outline of(JsonNode schema) {
        if (!schema.isObject()) {
            return new Outline(List.of(), List.of());
        }
        Places places = new Places(schema, Map.of(), Footprint.unlimited());
        Set<String> needed = new LinkedHashSet<>();
        Set<Place> seen = new HashSet<>();
        Deque<JsonNode> waiting = new ArrayDeque<>(List.of(schema));
        while (!waiting.isEmpty()) {
            JsonNode json = waiting.remove();
            if (!json.isObject() || !seen.add(places.of(json))) {
                continue;
            }
            Place place = places.of(json);
            Subschemas.of(json).forEach(one -> waiting.add(one.getValue()));
            for (String keyword : List.of("$ref", "$dynamicRef")) {
                place.get(keyword)
                        .flatMap(JsonNode::stringValueOpt)
                        .ifPresent(reference -> places.find(place.resource, reference)
                                .ifPresentOrElse(waiting::add, () -> needed.add(Addresses.withoutFragment(reference))));
            }
        }
        // A reference without an address is a fault within the text.
        needed.remove("");
        String address = places.of(schema).resource.address;
        return new Outline(address.isEmpty() ? List.of() : List.of(address), List.copyOf(needed));
    }
}
