package io.ottla.formats.avro;

import io.ottla.formats.encode.Encoding;
import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Effort;
import io.ottla.registry.format.Field;
import io.ottla.registry.format.Footprint;
import io.ottla.registry.format.Format.Strictness;
import io.ottla.registry.format.Incompatibility;
import io.ottla.registry.format.InvalidSchemaException;
import io.ottla.registry.format.JsonForm;
import io.ottla.registry.format.ParsedSchema;
import io.ottla.registry.format.Source;
import io.ottla.registry.format.UndecodableException;
import io.ottla.registry.format.UnencodableException;
import io.ottla.registry.format.Written;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;

/** A parsed Avro schema. */
// Avro has deprecated the choice of a name check, and printing with references, but offers nothing in their place.
@SuppressWarnings("deprecation")
final class AvroSchema implements ParsedSchema {
    private final Schema root;
    private final List<Schema> imported;
    private final Layout layout;

    private AvroSchema(Schema root, List<Schema> imported) {
        this.root = root;
        this.imported = imported;
        layout = new Layout(root);
    }

    static ParsedSchema parse(Source source, Strictness strictness, Footprint footprint) throws InvalidSchemaException {
        Map<String, Schema> named = new LinkedHashMap<>();
        TypeReader lenient = new TypeReader(named, Strictness.LENIENT, Order.AS_WRITTEN, footprint);
        for (Source.Import one : source.imports()) {
            try {
                read(lenient, one.text());
            } catch (InvalidSchemaException invalid) {
                throw new InvalidSchemaException("in its reference '" + one.name() + "', " + invalid.getMessage());
            }
        }
        List<Schema> imported = List.copyOf(named.values());
        return new AvroSchema(
                read(new TypeReader(named, strictness, Order.AS_WRITTEN, footprint), source.text()), imported);
    }

    /** Turns off the library's check of names meanwhile. The reader has its own, which names the place. */
    private static Schema read(TypeReader reader, String text) throws InvalidSchemaException {
        NameValidator usual = Schema.getNameValidator();
        Schema.setNameValidator(NameValidator.NO_VALIDATION);
        try {
            return reader.read(text);
        } finally {
            Schema.setNameValidator(usual);
        }
    }

    @Override
    public String text() {
        return root.toString(imported, false);
    }

    @Override
    public String normalizedText() {
        Map<String, Schema> named = new HashMap<>();
        imported.forEach(type -> named.put(type.getFullName(), type));
        try {
            return read(new TypeReader(named, Strictness.LENIENT, Order.SORTED, Footprint.unlimited()), text())
                    .toString(imported, false);
        } catch (InvalidSchemaException invalid) {
            // Avro cannot print a reference from a namespace to a type without one, if both have a type of that name.
            return text();
        }
    }

    /** Karapace sorts the members of each JSON object. */
    @Override
    public String reorderedText() {
        try {
            return SchemaJson.read(text(), Order.SORTED).toString();
        } catch (InvalidSchemaException invalid) {
            throw new IllegalStateException("Avro has printed no JSON", invalid);
        }
    }

    @Override
    public Optional<String> textIn(String form) {
        return form.equalsIgnoreCase("resolved") ? Optional.of(root.toString()) : Optional.empty();
    }

    @Override
    public List<Incompatibility> compareWith(ParsedSchema earlier, Direction direction, Effort effort) {
        Schema other = ((AvroSchema) earlier).root;
        Resolution resolution = new Resolution(new Mismatches(direction), effort);
        Place place = Place.of(root);
        return switch (direction) {
            case BACKWARD -> resolution.problems(root, other, place);
            case FORWARD -> resolution.problems(other, root, place);
        };
    }

    @Override
    public String toJson(ByteBuffer payload) throws UndecodableException {
        check(payload);
        return ValuePrinter.print(root, payload);
    }

    @Override
    public void check(ByteBuffer payload) throws UndecodableException {
        // Confluent's serializers write a schema of plain bytes without the length, so each payload is valid.
        if (root.getType() != Schema.Type.BYTES) {
            new ValueCheck(layout, new Input(payload)).checkAll(root);
        }
    }

    @Override
    public List<Field> fields(Optional<String> message) {
        return AvroFields.of(root);
    }

    @Override
    public Optional<String> sample(Optional<String> message) {
        return AvroSample.of(root);
    }

    @Override
    public byte[] fromJson(String json, Map<String, String> types) throws UnencodableException {
        return write(json, types, JsonForm.UNSTATED).bytes();
    }

    @Override
    public Written write(String json, Map<String, String> types, JsonForm form) throws UnencodableException {
        Written written = JsonForms.write(root, json, types, form);
        return new Written(Encoding.checked(this, written.bytes()), written.doubt());
    }

    @Override
    public Map<String, String> typesIn(ByteBuffer payload) throws UndecodableException {
        if (layout.unclearUnions().isEmpty()) {
            return Map.of();
        }
        check(payload);
        return ValuePrinter.branchesOf(layout.unclearUnions(), root, payload);
    }
}
