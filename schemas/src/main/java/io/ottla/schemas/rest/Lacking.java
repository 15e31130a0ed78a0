package io.ottla.schemas.rest;

import io.ottla.schemas.decide.Reason;
import io.ottla.schemas.decide.Refusal;
import io.ottla.storage.json.CompactJson;
import java.util.List;
import java.util.Map;

/** Refuses wishes for features that only Confluent's registry has. A success would let the client rely on them. */
final class Lacking {
    /** Each setting with its only value that describes this registry. */
    static final Map<String, Object> SETTINGS = Map.of(
            "validateFields", false,
            "validateRules", false,
            "validateNewSchemas", true,
            "compatibilityPolicy", "STRICT",
            "aliasForDeks", "");

    private static final List<String> FIELDS = List.of("schemaTagsToAdd", "schemaTagsToRemove", "propagateSchemaTags");
    private static final List<Object> NO_WISHES = List.of(false, List.of());
    private static final List<String> PARAMETERS = List.of("findTags", "resourceType", "associationType", "lifecycle");

    private Lacking() {}

    static void checkSetting(String name, Object value) {
        if (!SETTINGS.getOrDefault(name, value).equals(value)) {
            throw new Refusal(
                    Reason.INVALID_CONFIG,
                    "This registry cannot follow the setting " + name + ". Leave it out, or set it to "
                            + CompactJson.of(SETTINGS.get(name)) + ".");
        }
    }

    /** @param body has a schema */
    static void checkFields(Map<?, ?> body) {
        for (String name : FIELDS) {
            if (body.get(name) != null && !NO_WISHES.contains(body.get(name))) {
                throw Refusal.invalidSchema("this registry changes no tags. Leave out " + name
                        + ", and write the tags into the schema's text, or into \"tags\" of its metadata");
            }
        }
    }

    static void checkParameters(Address address) {
        for (String name : PARAMETERS) {
            if (address.parameter(name).isPresent()) {
                throw new Refusal(
                        Reason.BAD_REQUEST,
                        "This registry searches neither tags nor associations. Leave out the parameter " + name + ".");
            }
        }
    }
}
