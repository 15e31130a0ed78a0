package io.ottla.formats.json;

import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format.Strictness;
import io.ottla.registry.format.Incompatibility;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import io.ottla.registry.format.UndecodableException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Shorthands for the tests. Their JSON has single quotes, and names a draft as {@code V4} or {@code V2020}. */
final class Schemas {
    private Schemas() {}

    static String json(String shorthand) {
        return shorthand
                .replaceAll("\\bV([467])\\b", "'\\$schema':'http://json-schema.org/draft-0$1/schema#'")
                .replace("V2019", "'$schema':'https://json-schema.org/draft/2019-09/schema'")
                .replace("V2020", "'$schema':'https://json-schema.org/draft/2020-12/schema'")
                .replace("CLOSED", "'additionalProperties':false")
                .replaceAll("\\bINT\\b", "{'type':'integer'}")
                .replaceAll("\\bNUM\\b", "{'type':'number'}")
                .replaceAll("\\bSTR\\b", "{'type':'string'}")
                .replace('\'', '"');
    }

    /** @param imports names and texts in turn */
    static ParsedSchema parse(String schema, String... imports) throws InvalidSchemaException {
        List<Source.Import> list = new ArrayList<>();
        for (int i = 0; i < imports.length; i += 2) {
            list.add(new Source.Import(imports[i], json(imports[i + 1])));
        }
        return new JsonFormat().parse(new Source(json(schema), list), Strictness.STRICT, Footprint.unlimited());
    }

    static ParsedSchema parseStored(String schema) throws InvalidSchemaException {
        return new JsonFormat().parse(Source.of(json(schema)), Strictness.LENIENT, Footprint.unlimited());
    }

    static List<Incompatibility> problems(String writer, String reader) throws InvalidSchemaException {
        return problems(parse(writer), parse(reader));
    }

    static List<Incompatibility> problems(ParsedSchema writer, ParsedSchema reader) {
        return reader.compareWith(writer, Direction.BACKWARD, Effort.ofRequest());
    }

    static ByteBuffer record(String value) {
        return ByteBuffer.wrap(value.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    static Optional<String> fault(ParsedSchema schema, String value) {
        try {
            schema.check(record(value));
            return Optional.empty();
        } catch (UndecodableException refused) {
            return Optional.of(refused.getMessage());
        }
    }

    static String list(int count, IntFunction<String> element) {
        return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(","));
    }

    /** Returns a schema with a chain of definitions. In {@code link}, NEXT refers to the one that follows. */
    static String chain(int length, String link, String last) {
        String links = list(length, i -> "'d" + i + "':" + link.replace("NEXT", "{'$ref':'#/$defs/d" + (i + 1) + "'}"));
        return "{V2020,'$ref':'#/$defs/d0','$defs':{" + links + ",'d" + length + "':" + last + "}}";
    }
}
