package io.ottla.registry.image;

import io.ottla.broker.text.json.JsonFields;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * All that an id stands for.
 *
 * @param type the name of its format. A topic from another registry may have any
 */
public record Schema(String type, String text, List<Reference> references, Contract contract) {
    /** The type of a request or record that names none. */
    public static final String AVRO = "AVRO";

    public Schema {
        references = List.copyOf(references);
    }

    /**
     * Reads the fields that requests, answers and records have in common.
     *
     * @throws IllegalArgumentException if one is missing or has another type
     * @throws ArithmeticException if a reference's version is too large
     */
    public static Schema in(JsonFields json) {
        String type = json.has("schemaType") ? json.text("schemaType") : "";
        return new Schema(
                type.isEmpty() ? AVRO : type,
                json.text("schema"),
                referencesIn(json),
                Contract.in(json, "metadata", "ruleSet"));
    }

    private static List<Reference> referencesIn(JsonFields json) {
        try {
            List<Reference> references = new ArrayList<>();
            for (Object item : json.has("references") ? json.get("references", List.class) : List.of()) {
                JsonFields reference = new JsonFields(item instanceof Map<?, ?> fields ? fields : Map.of());
                references.add(
                        new Reference(reference.text("name"), reference.text("subject"), reference.integer("version")));
            }
            return references;
        } catch (IllegalArgumentException | ArithmeticException invalid) {
            throw new IllegalArgumentException(
                    "its references must be a list of objects with name, subject and version, which is a number",
                    invalid);
        }
    }

    /** Writes the fields that {@link #in} reads. */
    public void putInto(Map<String, Object> json) {
        if (!type.equals(AVRO)) {
            json.put("schemaType", type);
        }
        if (!references.isEmpty()) {
            json.put("references", references.stream().map(Schema::fieldsOf).toList());
        }
        contract.putInto(json);
        json.put("schema", text);
    }

    private static Map<String, Object> fieldsOf(Reference reference) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("name", reference.name());
        json.put("subject", reference.subject());
        json.put("version", reference.version());
        return json;
    }

    public Schema withText(String other) {
        return new Schema(type, other, references, contract);
    }

    public Schema withReferences(List<Reference> others) {
        return new Schema(type, text, others, contract);
    }

    public Schema withContract(Contract other) {
        return new Schema(type, text, references, other);
    }

    /** The MD5 of all but the type, which is the GUID that Confluent's registry gives the schema. */
    public UUID digest() {
        return Digests.of(this);
    }

    /** The characters of all its texts. */
    public long length() {
        return text.length()
                + contract.text().length()
                + references.stream()
                        .mapToLong(one -> one.name().length() + one.subject().length())
                        .sum();
    }
}
