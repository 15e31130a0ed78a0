package io.ottla.tools.encode;

import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.broker.text.json.JsonSource;
import io.ottla.registry.payload.Framed;
import io.ottla.tools.command.FailedException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/**
 * A record with the fields that {@code read --json}, {@code consume --decode} and {@code salvage --records} print, and
 * that the console saves. Only its value is required.
 *
 * @param members the JSON of each field
 */
public record RecordJson(Map<String, String> members) {
    public static final String INCOMPLETE = "the console has saved only a part of this record;"
            + " remove the line, or get the record by 'ottla read --json'";

    /** From here on, a double lacks some whole numbers. */
    private static final double ROUNDED_FROM = 0x1p53;

    private static final Set<String> ALWAYS_PRINTED = Set.of("topic", "partition", "offset", "timestamp", "headers");
    private static final Set<String> FIELDS = Stream.of(
                    ALWAYS_PRINTED.stream(),
                    Stream.of("partitionCount", "keyChecksum", "incomplete"),
                    Stream.of("leaderEpoch", "state", "transactionOf", "marker"),
                    Stream.of("", "Base64", "SchemaId", "SchemaGuid", "Types", "Original")
                            .flatMap(ending -> Stream.of("key" + ending, "value" + ending)))
            .flatMap(names -> names)
            .collect(Collectors.toSet());

    /** Empty unless the text is an object. */
    public static Optional<RecordJson> of(String text) {
        try {
            return Optional.of(new RecordJson(JsonSource.members(text)));
        } catch (Json.InvalidJsonException _) {
            return Optional.empty();
        }
    }

    /** @throws FailedException unless the text is an object */
    public static RecordJson required(String text) {
        try {
            return new RecordJson(JsonSource.members(text));
        } catch (Json.InvalidJsonException invalid) {
            throw new FailedException(invalid.member()
                    .map(name -> "the record's '" + name + "' must be valid JSON")
                    .orElse("a record must be one object of JSON, such as {\"key\":\"a\",\"value\":{\"id\":17}}"
                            + (text.strip().startsWith("[") ? "; pass a list through jq '.[]'" : "")));
        }
    }

    /** Tells if {@code ottla write} takes a first line for a record, without an option. */
    public static boolean isTakenAsRecord(String line) {
        Set<String> names = of(line).map(record -> record.members().keySet()).orElse(Set.of());
        return names.containsAll(Set.of("partition", "offset"))
                && (names.contains("topic") || names.contains("leaderEpoch"));
    }

    boolean isPrinted() {
        return members.keySet().containsAll(ALWAYS_PRINTED) && FIELDS.containsAll(members.keySet());
    }

    public boolean hasFormOfRecord() {
        return members.containsKey("value") && FIELDS.containsAll(members.keySet());
    }

    public Draft draft() {
        for (String name : members.keySet()) {
            if (!FIELDS.contains(name)) {
                throw new FailedException("'" + name + "' is no field of a record, which has key, value and headers");
            }
        }
        if (members.containsKey("incomplete")) {
            throw new FailedException(INCOMPLETE);
        }
        if (!members.containsKey("value") && !members.containsKey("valueBase64")) {
            throw new FailedException("the record lacks 'value'; a tombstone has null there");
        }
        return new Draft(
                content("key", "keyBase64"),
                content("value", "valueBase64"),
                read("headers", "a list of objects with the strings key and value", RecordJson::headers)
                        .orElse(List.of()),
                read("partition", "a whole number", RecordJson::partition)
                        .filter(partition -> partition >= 0)
                        .map(partition -> new Draft.Place(
                                partition,
                                read("offset", "a whole number", JsonFields::number),
                                read("partitionCount", "a whole number", JsonFields::integer),
                                read("keyChecksum", "a whole number", JsonFields::number))),
                read("timestamp", "a number of milliseconds", JsonFields::number)
                        .filter(timestampMs -> timestampMs >= 0));
    }

    private Draft.Content content(String name, String inBase64) {
        Optional<byte[]> bytes = read(inBase64, "bytes in Base64", RecordJson::base64);
        String json = members.getOrDefault(name, "null");
        if (bytes.isPresent()) {
            if (!json.equals("null")) {
                throw new FailedException("the record has both '" + name + "' and '" + inBase64 + "'");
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
        if (plain.isPresent() && members.keySet().containsAll(ALWAYS_PRINTED)) {
            // It was read without a schema.
            return Draft.Bytes.of(plain.get());
        }
        return new Draft.Text(
                json,
                plain,
                named,
                read(name + "Types", "an object of strings", RecordJson::types).orElse(Map.of()),
                read(
                        name + "Original",
                        "an object with base64 and checksum",
                        (fields, field) -> original(fields.object(field))));
    }

    /** Empty if the field is missing or null. */
    private <T> Optional<T> read(String name, String expected, BiFunction<JsonFields, String, T> reader) {
        String json = members.get(name);
        try {
            Object value = json == null ? null : withoutZeroFraction(Json.value(json));
            return value == null
                    ? Optional.empty()
                    : Optional.ofNullable(reader.apply(new JsonFields(Map.of(name, value)), name));
        } catch (Json.InvalidJsonException | IllegalArgumentException | ArithmeticException malformed) {
            throw new FailedException("the record's '" + name + "' must be " + expected);
        }
    }

    /** pandas writes a partition or a timestamp as 1.0 if its column has gaps. */
    private static Object withoutZeroFraction(Object value) {
        return value instanceof Double number && number == Math.rint(number) && Math.abs(number) < ROUNDED_FROM
                ? (Object) number.longValue()
                : value;
    }

    private static Draft.Original original(JsonFields original) {
        return new Draft.Original(new Draft.Bytes(base64(original, "base64")), original.number("checksum"));
    }

    /** {@code salvage} names a partition like its directory, as in "orders-0". */
    private static int partition(JsonFields record, String name) {
        return record.values().get(name) instanceof String directory
                ? Integer.parseInt(directory.substring(directory.lastIndexOf('-') + 1))
                : record.integer(name);
    }

    private static List<Header> headers(JsonFields record, String name) {
        List<Header> headers = new ArrayList<>();
        for (Object item : record.get(name, List.class)) {
            JsonFields header = new JsonFields(item instanceof Map<?, ?> fields ? fields : Map.of());
            if (!Set.of("key", "value", "valueBase64")
                    .containsAll(header.values().keySet())) {
                throw new IllegalArgumentException("a header has another field");
            }
            byte[] text =
                    header.has("value") ? Draft.Bytes.of(header.text("value")).bytes() : null;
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
