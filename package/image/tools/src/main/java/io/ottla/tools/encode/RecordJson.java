package io.ottla.tools.encode;

import io.ottla.schemas.payload.Framed;
import io.ottla.storage.json.Json;
import io.ottla.storage.json.JsonFields;
import io.ottla.tools.command.FailedException;
import io.ottla.tools.registry.Part;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/**
 * A record with the fields that {@code consume --decode} prints. Only its value is required.
 *
 * @param members the JSON of each field
 */
record RecordJson(Map<String, String> members) {
    private static final Set<String> ALWAYS_PRINTED = Set.of("topic", "partition", "offset", "timestamp", "headers");
    private static final Pattern OF_PART = Pattern.compile("(key|value)(Base64|SchemaId|SchemaGuid|Types)?");

    static Optional<RecordJson> of(String text) {
        return Brackets.membersOf(text).map(RecordJson::new);
    }

    boolean isPrinted() {
        return members.keySet().containsAll(ALWAYS_PRINTED)
                && members.keySet().stream().allMatch(RecordJson::isField);
    }

    boolean hasFormOfRecord() {
        return members.containsKey("value") && members.keySet().stream().allMatch(RecordJson::isField);
    }

    private static boolean isField(String name) {
        return ALWAYS_PRINTED.contains(name) || OF_PART.matcher(name).matches();
    }

    Draft draft() {
        for (String name : members.keySet()) {
            if (!isField(name)) {
                throw new FailedException("'" + name + "' is no field of a record, which has key, value and headers");
            }
        }
        if (!members.containsKey("value") && !members.containsKey("valueBase64")) {
            throw new FailedException("the record lacks 'value'; a tombstone has null there");
        }
        return new Draft(
                content(Part.KEY.field()),
                content(Part.VALUE.field()),
                read("headers", "a list of objects with the strings key and value", RecordJson::headers)
                        .orElse(List.of()),
                read("partition", "a whole number", JsonFields::integer).filter(partition -> partition >= 0),
                read("timestamp", "a number of milliseconds", JsonFields::number)
                        .filter(timestampMs -> timestampMs >= 0));
    }

    private Draft.Content content(String name) {
        Optional<byte[]> bytes = read(name + "Base64", "bytes in Base64", RecordJson::base64);
        String json = members.getOrDefault(name, "null");
        if (bytes.isPresent()) {
            if (!json.equals("null")) {
                throw new FailedException("the record has both '" + name + "' and '" + name + "Base64'");
            }
            return new Draft.Bytes(bytes.get());
        }
        Optional<Framed.Pointer> named = read(name + "SchemaId", "a whole number", JsonFields::integer)
                .<Framed.Pointer>map(Framed.Id::new)
                .or(() -> read(
                        name + "SchemaGuid",
                        "a UUID",
                        (fields, guid) -> new Framed.Guid(UUID.fromString(fields.text(guid)))));
        if (!members.containsKey(name) || (named.isEmpty() && json.equals("null"))) {
            return Draft.Bytes.NULL;
        }
        Optional<String> plain = json.startsWith("\"") && named.isEmpty()
                ? read(name, "valid JSON", JsonFields::text)
                : Optional.empty();
        if (plain.isPresent() && isPrinted()) {
            // It was read without a schema.
            return new Draft.Bytes(plain.get().getBytes(StandardCharsets.UTF_8));
        }
        return new Draft.Text(
                json,
                plain,
                named,
                read(name + "Types", "an object of strings", RecordJson::types).orElse(Map.of()));
    }

    /** Empty if the field is missing or null. */
    private <T> Optional<T> read(String name, String expected, BiFunction<JsonFields, String, T> reader) {
        try {
            JsonFields alone =
                    new JsonFields(Json.object("{\"" + name + "\":" + members.getOrDefault(name, "null") + "}"));
            return alone.has(name) ? Optional.of(reader.apply(alone, name)) : Optional.empty();
        } catch (Json.InvalidJsonException | IllegalArgumentException | ArithmeticException malformed) {
            throw new FailedException("the record's '" + name + "' must be " + expected);
        }
    }

    private static List<Header> headers(JsonFields record, String name) {
        List<Header> headers = new ArrayList<>();
        for (Object item : record.get(name, List.class)) {
            JsonFields header = new JsonFields(item instanceof Map<?, ?> fields ? fields : Map.of());
            byte[] text = header.has("value") ? header.text("value").getBytes(StandardCharsets.UTF_8) : null;
            headers.add(new RecordHeader(
                    header.text("key"), header.has("valueBase64") ? base64(header, "valueBase64") : text));
        }
        return headers;
    }

    private static Map<String, String> types(JsonFields record, String name) {
        JsonFields types = record.object(name);
        return types.values().keySet().stream()
                .map(Object::toString)
                .collect(Collectors.toMap(pointer -> pointer, types::text));
    }

    private static byte[] base64(JsonFields fields, String name) {
        return Base64.getDecoder().decode(fields.text(name));
    }
}
