package io.ottla.registry.rest;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.registry.decide.Reason;
import io.ottla.registry.decide.Refusal;
import io.ottla.registry.image.Version;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Refuses wishes for features that only Confluent's registry has. A success would let the client rely on them. */
final class Lacking {
    /** Each setting with its only value that describes this registry. */
    static final Map<String, Object> SETTINGS = Map.of(
            "validateFields", false,
            "validateRules", false,
            "validateNewSchemas", true,
            "compatibilityPolicy", "STRICT",
            "aliasForDeks", "");

    private static final List<String> FIELDS = List.of("schemaTagsToAdd", "schemaTagsToRemove");
    private static final String PROPAGATION = "propagateSchemaTags";
    private static final Pattern PROTOBUF_META = Pattern.compile("(file|message|field|enum|enum_value)_meta\\b");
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

    /** Tells if a registration asks for the tags in the text of the latest version. */
    static boolean propagatesTags(Map<?, ?> body) {
        return body.get(PROPAGATION) != null && !NO_WISHES.contains(body.get(PROPAGATION));
    }

    /** A serializer asks for this with every schema, and mostly there are no tags to propagate. */
    static void checkPropagation(Version latest, Version registered) {
        String text = latest.schema().text();
        boolean mayHaveTags = text.contains("confluent:tags")
                || (text.contains("tags") && PROTOBUF_META.matcher(text).find());
        if (mayHaveTags && !registered.equals(latest)) {
            throw Refusal.invalidSchema("this registry copies no tags from " + latest.key() + ". Leave out "
                    + PROPAGATION + ", and write the tags into the schema's text");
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
