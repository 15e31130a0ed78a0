package io.ottla.formats.avro;

import io.ottla.registry.format.Limits;
import io.ottla.registry.format.TooLargeException;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.apache.avro.Schema;

/**
 * Knows which parts of a schema take bytes in a record. The others, such as null, cost a check no time, however often
 * they repeat. It is immutable once built.
 */
final class Layout {
    /** @param height the levels of records, arrays and maps in it, with its own */
    private record Measured(int height, Schema.Field[] fieldsWithBytes) {}

    /** Stands for a record while its fields are measured. A record that contains itself is never empty. */
    private static final Measured OPEN = new Measured(0, new Schema.Field[1]);

    private final IdentityHashMap<Schema, Measured> records = new IdentityHashMap<>(4);
    private final Set<Schema> unclearUnions = Collections.newSetFromMap(new IdentityHashMap<>(0));

    /** @throws TooLargeException if types nest too deeply, in the text or through their names */
    Layout(Schema root) {
        height(root, 0);
    }

    static TooLargeException tooDeep() {
        return new TooLargeException("The schema has more than " + Limits.NESTING_MAX + " levels of nesting.");
    }

    Schema.Field[] fieldsWithBytes(Schema record) {
        return records.get(record).fieldsWithBytes();
    }

    /** The unions whose JSON may leave the branch open. */
    Set<Schema> unclearUnions() {
        return Collections.unmodifiableSet(unclearUnions);
    }

    boolean isEmpty(Schema type) {
        return switch (type.getType()) {
            case NULL -> true;
            case FIXED -> type.getFixedSize() == 0;
            case RECORD -> fieldsWithBytes(type).length == 0;
            case BOOLEAN, INT, LONG, FLOAT, DOUBLE, BYTES, STRING, ENUM, ARRAY, MAP, UNION -> false;
        };
    }

    private int height(Schema type, int levelsAbove) {
        if (levelsAbove > Limits.NESTING_MAX) {
            throw tooDeep();
        }
        int height = switch (type.getType()) {
            case RECORD -> measure(type, levelsAbove).height();
            case ARRAY -> 1 + height(type.getElementType(), levelsAbove + 1);
            case MAP -> 1 + height(type.getValueType(), levelsAbove + 1);
            case UNION -> {
                if (Unions.hasSimilarBranches(type)) {
                    unclearUnions.add(type);
                }
                yield highest(type.getTypes(), levelsAbove);
            }
            case NULL, BOOLEAN, INT, LONG, FLOAT, DOUBLE, BYTES, STRING, ENUM, FIXED -> 0;
        };
        if (levelsAbove + height > Limits.NESTING_MAX) {
            throw tooDeep();
        }
        return height;
    }

    private int highest(List<Schema> types, int levelsAbove) {
        int highest = 0;
        for (Schema type : types) {
            highest = Math.max(highest, height(type, levelsAbove));
        }
        return highest;
    }

    private Measured measure(Schema record, int levelsAbove) {
        if (records.putIfAbsent(record, OPEN) == null) {
            List<Schema.Field> fields = record.getFields();
            int height = 1 + highest(fields.stream().map(Schema.Field::schema).toList(), levelsAbove + 1);
            Schema.Field[] withBytes =
                    fields.stream().filter(field -> !isEmpty(field.schema())).toArray(Schema.Field[]::new);
            records.put(record, new Measured(height, withBytes));
        }
        return records.get(record);
    }
}
