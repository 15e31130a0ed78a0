package io.ottla.registry.fake;

import io.ottla.broker.text.json.CompactJson;
import io.ottla.broker.text.json.Json;
import io.ottla.broker.text.json.JsonFields;
import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format;
import io.ottla.registry.format.Incompatibility;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.JsonForm;
import io.ottla.registry.format.Outline;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.format.UnencodableException;
import io.ottla.registry.format.Written;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * A format for tests that need no library. A schema lists fields, as in {@code id name?}, where the question mark makes
 * one optional. A field that begins with {@code @} names an import. A payload lists the fields that it has, in ASCII.
 * The format takes Avro's name, so that requests need no {@code schemaType}.
 */
public final class WordsFormat implements Format {
    /** Only a lenient parse accepts this field. */
    public static final String OUTDATED = "outdated";

    /** A payload with this field is in doubt. */
    public static final String DOUBTFUL = "doubtful";

    private final String type;

    public WordsFormat() {
        this("AVRO");
    }

    public WordsFormat(String type) {
        this.type = type;
    }

    @Override
    public String type() {
        return type;
    }

    @Override
    public Optional<String> formOf(String text) {
        return text.matches("[A-Z ]+") ? Optional.of("upper") : Optional.empty();
    }

    @Override
    public ParsedSchema parse(Source source, Strictness strictness, Footprint footprint) throws InvalidSchemaException {
        String text = source.text();
        List<String> fields = wordsOf(formOf(text).isPresent() ? text.toLowerCase(Locale.ROOT) : text);
        for (String field : fields) {
            boolean isValid = field.startsWith("@")
                    ? source.imports().stream().anyMatch(one -> field.equals("@" + one.name()))
                    : field.matches("[\\w-]+[?]?") && (strictness == Strictness.LENIENT || !field.equals(OUTDATED));
            if (!isValid) {
                throw new InvalidSchemaException("'" + field + "' is no field");
            }
        }
        return new Words(fields);
    }

    /** A schema has the name of its first field. */
    @Override
    public Outline outlineOf(String text) {
        return new Outline(
                wordsOf(text).stream().limit(1).toList(),
                wordsOf(text).stream()
                        .filter(word -> word.startsWith("@"))
                        .map(word -> word.substring(1))
                        .toList());
    }

    private static List<String> wordsOf(String text) {
        return text.isBlank() ? List.of() : List.of(text.strip().split("\\s+"));
    }

    private record Words(List<String> fields) implements ParsedSchema {
        @Override
        public String text() {
            return String.join(" ", fields);
        }

        @Override
        public String normalizedText() {
            return String.join(" ", new TreeSet<>(fields));
        }

        @Override
        public Optional<String> textIn(String form) {
            return form.equals("upper") ? Optional.of(text().toUpperCase(Locale.ROOT)) : Optional.empty();
        }

        @Override
        public List<Incompatibility> compareWith(ParsedSchema earlier, Direction direction, Effort effort) {
            Words reader = direction == Direction.BACKWARD ? this : (Words) earlier;
            Words writer = direction == Direction.BACKWARD ? (Words) earlier : this;
            effort.spend(fields.size());
            return reader.missingIn(writer.fields)
                    .map(field -> new Incompatibility(field, "only the reader has it", "Make it optional."))
                    .toList();
        }

        private Stream<String> missingIn(List<String> written) {
            return fields.stream().filter(field -> !field.endsWith("?") && !written.contains(field));
        }

        @Override
        public String toJson(ByteBuffer payload) throws UndecodableException {
            List<String> written = wordsOf(
                    StandardCharsets.US_ASCII.decode(payload.duplicate()).toString());
            Optional<String> missing = missingIn(written).findFirst();
            if (missing.isPresent()) {
                throw new UndecodableException("the field " + missing.get() + " is missing");
            }
            return CompactJson.of(Map.of("fields", written));
        }

        @Override
        public Optional<String> doubtAbout(ByteBuffer payload) {
            boolean isInDoubt = StandardCharsets.US_ASCII
                    .decode(payload.duplicate())
                    .toString()
                    .contains(DOUBTFUL);
            return isInDoubt ? Optional.of("It may be another.") : Optional.empty();
        }

        @Override
        public Optional<String> sample(Optional<String> message) {
            return Optional.of(CompactJson.of(Map.of("fields", fields)));
        }

        @Override
        public void check(ByteBuffer payload) throws UndecodableException {
            toJson(payload);
        }

        @Override
        public Written write(String json, Map<String, String> types, JsonForm form) throws UnencodableException {
            return new Written(
                    fromJson(json, types), json.contains(DOUBTFUL) ? Optional.of("It is " + form) : Optional.empty());
        }

        @Override
        public byte[] fromJson(String json, Map<String, String> types) throws UnencodableException {
            try {
                List<?> written = new JsonFields(Json.object(json)).get("fields", List.class);
                byte[] payload = String.join(
                                " ", written.stream().map(String::valueOf).toList())
                        .getBytes(StandardCharsets.US_ASCII);
                check(ByteBuffer.wrap(payload));
                return payload;
            } catch (Json.InvalidJsonException | IllegalArgumentException | UndecodableException misfit) {
                throw new UnencodableException(misfit.getMessage());
            }
        }
    }
}
