package io.ottla.formats.json;

import io.ottla.formats.encode.Encoding;
import io.ottla.formats.json.check.Allowance;
import io.ottla.formats.json.check.Validator;
import io.ottla.formats.json.compare.Comparison;
import io.ottla.formats.json.link.Linker;
import io.ottla.formats.json.link.NormalForm;
import io.ottla.formats.json.link.Outlines;
import io.ottla.formats.json.model.Node;
import io.ottla.formats.json.pattern.TooCostlyException;
import io.ottla.formats.json.text.BadJsonException;
import io.ottla.formats.json.text.JsonText;
import io.ottla.formats.json.text.Printing;
import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Field;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format.Strictness;
import io.ottla.registry.format.Incompatibility;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.Limits;
import io.ottla.registry.format.Outline;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import io.ottla.registry.format.TooLargeException;
import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.format.UnencodableException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** A JSON Schema with its imports. */
final class JsonSchema implements ParsedSchema {
    private final String text;
    private final Node root;
    private final Validator validator = new Validator();

    private JsonSchema(String text, Node root) {
        this.text = text;
        this.root = root;
    }

    static ParsedSchema parse(Source source, Strictness strictness, Footprint footprint) throws InvalidSchemaException {
        JsonNode json = read(source.text(), "schema", footprint);
        Map<String, JsonNode> imports = new LinkedHashMap<>();
        for (Source.Import one : source.imports()) {
            imports.put(one.name(), read(one.text(), "reference " + Printing.quoted(one.name()), footprint));
        }
        String text = Printing.compact(json);
        checkLength(text, "schema");
        return new JsonSchema(text, Linker.link(json, imports, strictness, footprint));
    }

    static Outline outlineOf(String text) throws InvalidSchemaException {
        return Outlines.of(read(text, "schema", Footprint.unlimited()));
    }

    private static JsonNode read(String text, String subject, Footprint footprint) throws InvalidSchemaException {
        checkLength(text, subject);
        try {
            JsonText.count(text, footprint);
            return JsonText.read(text);
        } catch (BadJsonException bad) {
            if (bad.isPastLimit()) {
                throw new TooLargeException("The " + subject + " " + bad.getMessage() + ".");
            }
            throw new InvalidSchemaException("the " + subject + " " + bad.getMessage());
        }
    }

    private static void checkLength(String text, String subject) {
        if (text.length() > Limits.TEXT_LENGTH_MAX) {
            throw new TooLargeException("The " + subject + " has more than " + Limits.TEXT_LENGTH_MAX + " characters.");
        }
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public String normalizedText() {
        return NormalForm.of(json());
    }

    /** Karapace sorts the members of each object. */
    @Override
    public String reorderedText() {
        return Printing.sorted(json());
    }

    private JsonNode json() {
        try {
            return JsonText.read(text);
        } catch (BadJsonException bad) {
            throw new IllegalStateException("A printed schema " + bad.getMessage(), bad);
        }
    }

    @Override
    public List<Incompatibility> compareWith(ParsedSchema earlier, Direction direction, Effort effort) {
        return Comparison.problems(root, ((JsonSchema) earlier).root, direction, effort);
    }

    @Override
    public String toJson(ByteBuffer payload) throws UndecodableException {
        try {
            return JsonText.oneLine(payload);
        } catch (BadJsonException bad) {
            throw new UndecodableException("it " + bad.getMessage());
        }
    }

    @Override
    public void check(ByteBuffer payload) throws UndecodableException {
        Optional<String> fault;
        try {
            fault = validator.faultOf(root, JsonText.read(payload), new Allowance(payload.remaining()));
        } catch (BadJsonException bad) {
            throw new UndecodableException("it " + bad.getMessage());
        } catch (TooCostlyException costly) {
            throw new UndecodableException("its check " + costly.getMessage());
        }
        if (fault.isPresent()) {
            throw new UndecodableException(fault.get());
        }
    }

    @Override
    public List<Field> fields(Optional<String> message) {
        return JsonSchemaFields.of(root);
    }

    @Override
    public Optional<String> sample(Optional<String> message) {
        return JsonSample.of(root);
    }

    @Override
    public byte[] fromJson(String json, Map<String, String> types) throws UnencodableException {
        try {
            return Encoding.checked(this, JsonText.oneLine(json).getBytes(StandardCharsets.UTF_8));
        } catch (BadJsonException bad) {
            throw new UnencodableException("it " + bad.getMessage());
        }
    }
}
