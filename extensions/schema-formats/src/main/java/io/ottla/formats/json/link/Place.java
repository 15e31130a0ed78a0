package io.ottla.formats.json.link;

import io.ottla.formats.json.text.Printing;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** An object in a text that is used as a schema. Places are compared by identity. */
final class Place {
    /** One of the given texts. */
    static final class Document {
        /** Empty for the schema itself. */
        final Optional<String> importName;

        final Map<String, Resource> resources = new HashMap<>();
        Resource top;

        Document(Optional<String> importName) {
            this.importName = importName;
        }
    }

    /** A text, or a part of it that has an {@code $id}. */
    static final class Resource {
        final Document document;
        final JsonNode json;
        final String address;
        final Draft draft;
        final Map<String, JsonNode> anchors = new HashMap<>();

        /** A {@code $recursiveAnchor} has the empty name. */
        final Map<String, JsonNode> dynamicAnchors = new HashMap<>();

        Resource(Document document, JsonNode json, String address, Draft draft) {
            this.document = document;
            this.json = json;
            this.address = address;
            this.draft = draft;
        }
    }

    final JsonNode json;
    final Resource resource;
    private final Optional<Place> parent;
    private final String way;

    Place(JsonNode json, Resource resource, Optional<Place> parent, String way) {
        this.json = json;
        this.resource = resource;
        this.parent = parent;
        this.way = way;
    }

    /** Returns the value of a keyword, if the draft knows the keyword. */
    Optional<JsonNode> get(String keyword) {
        return Optional.ofNullable(json.get(keyword)).filter(value -> resource.draft.knows(keyword));
    }

    /** Names the place in a message: {@code #/properties/name}. */
    @Override
    public String toString() {
        return parent.map(above -> above + "/" + Printing.excerpt(way))
                .orElseGet(() -> Printing.excerpt(resource.document.importName.orElse("")) + "#");
    }
}
