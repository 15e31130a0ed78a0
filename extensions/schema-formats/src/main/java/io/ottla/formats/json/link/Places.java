package io.ottla.formats.json.link;

import io.ottla.formats.json.link.Place.Document;
import io.ottla.formats.json.link.Place.Resource;
import io.ottla.formats.json.text.Printing;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.InvalidSchemaException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;

/** The subschemas of a schema and its imports, with their addresses and anchors. A reference can reach only
 * these, and the {@link MetaSchemas}.
 */
final class Places {
    private static final int RESOURCE_BYTES = 400;
    private static final int PLACE_BYTES = 150;

    private final IdentityHashMap<JsonNode, Place> byJson = new IdentityHashMap<>();
    private final Map<String, Resource> importsByName = new HashMap<>();
    private final Map<String, Resource> importsByAddress = new HashMap<>();
    private final Map<String, Resource> byId = new HashMap<>();

    private final Map<String, Optional<Resource>> metaSchemas = new HashMap<>();
    private final List<Resource> imports = new ArrayList<>();
    private final Footprint footprint;
    private final Resource top;

    Places(JsonNode schema, Map<String, JsonNode> texts, Footprint footprint) {
        this.footprint = footprint;
        top = addDocument(new Document(Optional.empty()), schema, "", Draft.UNSTATED);
        texts.forEach((given, json) -> {
            String address = addressOf(given);
            Resource imported = addDocument(new Document(Optional.of(given)), json, address, top.draft);
            imports.add(imported);
            importsByName.putIfAbsent(Addresses.withoutFragment(given), imported);
            importsByAddress.putIfAbsent(address, imported);
        });
    }

    /** Refuses two imports that differ, and whose names are spellings of one address. */
    void checkAddresses() throws InvalidSchemaException {
        for (Resource imported : imports) {
            Resource first = importsByAddress.get(addressOf(imported.document.importName.orElseThrow()));
            if (!first.json.equals(imported.json)) {
                throw new InvalidSchemaException(
                        "the references " + Printing.quoted(first.document.importName.orElseThrow()) + " and "
                                + Printing.quoted(imported.document.importName.orElseThrow())
                                + " have one address, but are two schemas. Let both refer to the same version");
            }
        }
    }

    private String addressOf(String importName) {
        return Addresses.resolve(top.address, Addresses.withoutFragment(importName));
    }

    /** The object is a subschema of a place, or a result of {@link #find}. */
    Place of(JsonNode object) {
        return byJson.get(object);
    }

    /** Finds the target of a reference. It is an object or a boolean. */
    Optional<JsonNode> find(Resource from, String reference) {
        String name = Addresses.withoutFragment(reference);
        String fragment = Addresses.fragmentOf(reference);
        if (name.isEmpty()) {
            // Some generators give each subschema an id, and still mean their pointers from the top of the text.
            return findIn(from, fragment).or(() -> findIn(from.document.top, fragment));
        }
        String address = Addresses.resolve(from.address, name);
        return Stream.of(
                        from.document.resources.get(address),
                        importsByAddress.get(address),
                        importsByName.get(name),
                        byId.get(address))
                .filter(Objects::nonNull)
                .flatMap(resource -> findIn(resource, fragment).stream())
                .findFirst()
                .or(() -> metaSchemaAt(address).flatMap(resource -> findIn(resource, fragment)));
    }

    /** A meta-schema joins the places at its first use. */
    private Optional<Resource> metaSchemaAt(String address) {
        return metaSchemas.computeIfAbsent(
                address,
                unused -> MetaSchemas.at(address, footprint)
                        .map(json -> addDocument(new Document(Optional.of(address)), json, address, Draft.UNSTATED)));
    }

    private Optional<JsonNode> findIn(Resource resource, String fragment) {
        String decoded = Addresses.decoded(fragment);
        if (!decoded.isEmpty() && !decoded.startsWith("/")) {
            return Optional.ofNullable(resource.anchors.get(decoded));
        }
        return follow(resource, decoded)
                .or(() -> decoded.equals(fragment) ? Optional.empty() : follow(resource, fragment));
    }

    private Optional<JsonNode> follow(Resource resource, String pointer) {
        if (!pointer.isEmpty() && !pointer.startsWith("/")) {
            return Optional.empty();
        }
        JsonNode json = resource.json;
        Place nearest = byJson.get(json);
        List<String> way = new ArrayList<>();
        for (JsonPointer rest = JsonPointer.compile(pointer); !rest.matches(); rest = rest.tail()) {
            json = json.isArray() ? json.path(rest.getMatchingIndex()) : json.path(rest.getMatchingProperty());
            way.add(rest.getMatchingProperty());
            if (byJson.containsKey(json)) {
                nearest = byJson.get(json);
                way.clear();
            }
        }
        if (json.isObject()) {
            // The target may lie under an unknown keyword, such as OpenAPI's "components".
            addBelow(nearest, String.join("/", way), json);
        }
        return Optional.of(json).filter(target -> target.isObject() || target.isBoolean());
    }

    private Resource addDocument(Document document, JsonNode json, String address, Draft inherited) {
        Draft draft = draftOf(json, inherited);
        String id = Addresses.withoutFragment(idOf(json, draft));
        document.top = addResource(new Resource(document, json, Addresses.resolve(address, id), draft));
        if (json.isObject()) {
            add(new Place(json, document.top, Optional.empty(), ""));
        }
        return document.top;
    }

    private void addBelow(Place parent, String way, JsonNode json) {
        if (byJson.containsKey(json)) {
            return;
        }
        Resource resource = parent.resource;
        Draft draft = draftOf(json, resource.draft);
        String id = Addresses.withoutFragment(idOf(json, draft));
        if (!id.isEmpty() && !(draft.refStandsAlone() && json.has("$ref"))) {
            resource =
                    addResource(new Resource(resource.document, json, Addresses.resolve(resource.address, id), draft));
        }
        add(new Place(json, resource, Optional.of(parent), way));
    }

    private Resource addResource(Resource resource) {
        footprint.borrow(RESOURCE_BYTES + (long) Character.BYTES * resource.address.length());
        resource.document.resources.putIfAbsent(resource.address, resource);
        byId.putIfAbsent(resource.address, resource);
        return resource;
    }

    private void add(Place place) {
        JsonNode json = place.json;
        Resource resource = place.resource;
        footprint.borrow(PLACE_BYTES);
        byJson.put(json, place);
        resource.anchors.putIfAbsent(Addresses.fragmentOf(idOf(json, resource.draft)), json);
        place.get("$anchor")
                .flatMap(JsonNode::stringValueOpt)
                .ifPresent(name -> resource.anchors.putIfAbsent(name, json));
        place.get("$dynamicAnchor").flatMap(JsonNode::stringValueOpt).ifPresent(name -> {
            resource.anchors.putIfAbsent(name, json);
            resource.dynamicAnchors.putIfAbsent(name, json);
        });
        if (of(resource.json) == place
                && place.get("$recursiveAnchor")
                        .filter(flag -> flag.booleanValue(false))
                        .isPresent()) {
            resource.dynamicAnchors.put("", json);
        }
        Subschemas.of(json).forEach(one -> addBelow(place, one.getKey(), one.getValue()));
    }

    private static Draft draftOf(JsonNode json, Draft inherited) {
        return Draft.at(json.path("$schema").asString("")).orElse(inherited);
    }

    private static String idOf(JsonNode json, Draft draft) {
        JsonNode id = json.has("$id") || !draft.knows("id") ? json.path("$id") : json.path("id");
        return id.isString() ? id.stringValue() : "";
    }
}
