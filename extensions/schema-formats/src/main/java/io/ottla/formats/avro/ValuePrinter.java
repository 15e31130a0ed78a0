package io.ottla.formats.avro;

import io.ottla.registry.format.Limits;
import io.ottla.registry.format.UndecodableException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.apache.avro.Schema;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Prints a payload that has passed {@link ValueCheck} as plain JSON: a union is just its value. */
final class ValuePrinter {
    private static final JsonFactory JSON = new JsonFactory();

    private final Input input;
    private final StringWriter text;
    private final JsonGenerator json;
    private final LogicalValues logical;
    private final Set<Schema> notedUnions;
    private final Map<String, String> branches = new LinkedHashMap<>();
    private long branchesLength;

    private ValuePrinter(Input input, StringWriter text, JsonGenerator json, Set<Schema> notedUnions) {
        this.input = input;
        this.text = text;
        this.json = json;
        this.notedUnions = notedUnions;
        logical = new LogicalValues(json);
    }

    static String print(Schema root, ByteBuffer payload) throws UndecodableException {
        return walk(root, payload, Collections.emptySet()).text.toString();
    }

    /** Names the branch of each value of these unions, by its JSON Pointer. Null needs none. */
    static Map<String, String> branchesOf(Set<Schema> unions, Schema root, ByteBuffer payload)
            throws UndecodableException {
        return walk(root, payload, unions).branches;
    }

    private static ValuePrinter walk(Schema root, ByteBuffer payload, Set<Schema> notedUnions)
            throws UndecodableException {
        Input input = new Input(payload);
        StringWriter text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), text)) {
            ValuePrinter printer = new ValuePrinter(input, text, json, notedUnions);
            if (root.getType() == Schema.Type.BYTES) {
                printer.logical.writeBytes(root, input.readBytes(input.remaining()));
            } else {
                printer.value(root);
            }
            printer.checkLength();
            return printer;
        }
    }

    private void value(Schema type) throws UndecodableException {
        checkLength();
        switch (type.getType()) {
            case NULL -> json.writeNull();
            case BOOLEAN -> json.writeBoolean(input.readBoolean());
            case INT, LONG -> logical.writeNumber(type, input.readLong());
            case FLOAT -> json.writeNumber(input.readFloat());
            case DOUBLE -> json.writeNumber(input.readDouble());
            case BYTES -> logical.writeBytes(type, input.readBytes(input.readLength()));
            case FIXED -> logical.writeBytes(type, input.readBytes(type.getFixedSize()));
            case STRING -> json.writeString(string());
            case ENUM -> json.writeString(type.getEnumSymbols().get(input.readInt()));
            case UNION -> union(type);
            case RECORD -> record(type);
            case ARRAY -> array(type.getElementType());
            case MAP -> map(type.getValueType());
        }
    }

    private void union(Schema type) throws UndecodableException {
        Schema branch = type.getTypes().get(input.readInt());
        value(branch);
        if (branch.getType() != Schema.Type.NULL && notedUnions.contains(type)) {
            String pointer = json.streamWriteContext().pathAsPointer().toString();
            branches.put(pointer, branch.getFullName());
            branchesLength += pointer.length() + branch.getFullName().length();
        }
    }

    private void record(Schema type) throws UndecodableException {
        json.writeStartObject();
        for (Schema.Field field : type.getFields()) {
            json.writeName(field.name());
            value(field.schema());
        }
        json.writeEndObject();
    }

    private void array(Schema item) throws UndecodableException {
        json.writeStartArray();
        for (long left = nextBlock(); left > 0; left = left > 1 ? left - 1 : nextBlock()) {
            value(item);
        }
        json.writeEndArray();
    }

    private void map(Schema item) throws UndecodableException {
        json.writeStartObject();
        for (long left = nextBlock(); left > 0; left = left > 1 ? left - 1 : nextBlock()) {
            json.writeName(string());
            value(item);
        }
        json.writeEndObject();
    }

    /** Returns the count of the next block's items. */
    private long nextBlock() throws UndecodableException {
        long count = input.readLong();
        if (count < 0) {
            input.readLength();
        }
        return Math.abs(count);
    }

    private String string() throws UndecodableException {
        return new String(input.readBytes(input.readLength()), StandardCharsets.UTF_8);
    }

    private void checkLength() throws UndecodableException {
        if (branchesLength + text.getBuffer().length() + json.streamWriteOutputBuffered() > Limits.JSON_LENGTH_MAX) {
            throw new UndecodableException("its JSON has more than " + Limits.JSON_LENGTH_MAX + " characters");
        }
    }
}
