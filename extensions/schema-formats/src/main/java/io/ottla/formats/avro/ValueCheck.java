package io.ottla.formats.avro;

import io.ottla.registry.format.Limits;
import io.ottla.registry.format.UndecodableException;
import org.apache.avro.Schema;

/** Checks that one payload is a value of a schema, and builds no object for it. */
final class ValueCheck {
    /** Items such as null take no bytes, so the payload's size does not bound the memory that a consumer needs. */
    static final int EMPTY_ITEMS_MAX = 1_000_000;

    private final Layout layout;
    private final Input input;
    private long emptyItems;

    /** The innermost field being read, and its record. Both are null outside of records. */
    private Schema.Field field;

    private Schema record;

    ValueCheck(Layout layout, Input input) {
        this.layout = layout;
        this.input = input;
    }

    void checkAll(Schema root) throws UndecodableException {
        try {
            value(root, 0);
        } catch (UndecodableException wrong) {
            throw field == null
                    ? wrong
                    : new UndecodableException(wrong.getMessage() + ", in the field "
                            + Place.of(record).field(field.name()));
        }
        if (input.remaining() > 0) {
            throw new UndecodableException("the value ends after " + input.position() + " of "
                    + (input.position() + input.remaining()) + " bytes");
        }
    }

    private void value(Schema type, int levelsAbove) throws UndecodableException {
        switch (type.getType()) {
            case NULL -> {}
            case BOOLEAN -> input.readBoolean();
            case INT -> input.readInt();
            case LONG -> input.readLong();
            case FLOAT -> input.skip(Float.BYTES);
            case DOUBLE -> input.skip(Double.BYTES);
            case BYTES -> input.skip(input.readLength());
            case STRING -> input.skipString();
            case FIXED -> input.skip(type.getFixedSize());
            case ENUM -> index(type.getEnumSymbols().size(), "symbols of an enum");
            case UNION -> value(type.getTypes().get(index(type.getTypes().size(), "types of a union")), levelsAbove);
            case RECORD -> fields(type, deeper(levelsAbove));
            case ARRAY, MAP -> blocks(type, deeper(levelsAbove));
        }
    }

    private static int deeper(int levelsAbove) throws UndecodableException {
        if (levelsAbove == Limits.NESTING_MAX) {
            throw new UndecodableException("the value has more than " + Limits.NESTING_MAX + " levels of nesting");
        }
        return levelsAbove + 1;
    }

    private int index(int count, String choices) throws UndecodableException {
        int index = input.readInt();
        if (index < 0 || index >= count) {
            throw new UndecodableException("the index " + index + " is outside the " + count + " " + choices);
        }
        return index;
    }

    private void fields(Schema type, int level) throws UndecodableException {
        Schema outerRecord = record;
        Schema.Field outerField = field;
        record = type;
        for (Schema.Field next : layout.fieldsWithBytes(type)) {
            field = next;
            value(next.schema(), level);
        }
        record = outerRecord;
        field = outerField;
    }

    /** A block begins with the count of its items. After a negative count comes the block's size in bytes. */
    private void blocks(Schema type, int level) throws UndecodableException {
        for (long count = input.readLong(); count != 0; count = input.readLong()) {
            if (count > 0) {
                items(type, count, level);
            } else {
                int size = input.readLength();
                int start = input.position();
                items(type, -Math.max(count, -Long.MAX_VALUE), level);
                if (input.position() - start != size) {
                    throw new UndecodableException(
                            "a block of " + (input.position() - start) + " bytes states the size " + size);
                }
            }
        }
    }

    private void items(Schema type, long count, int level) throws UndecodableException {
        boolean isMap = type.getType() == Schema.Type.MAP;
        Schema item = isMap ? type.getValueType() : type.getElementType();
        if (!isMap && layout.isEmpty(item)) {
            if (count > EMPTY_ITEMS_MAX - emptyItems) {
                throw new UndecodableException("arrays have more than " + EMPTY_ITEMS_MAX + " empty items");
            }
            emptyItems += count;
            return;
        }
        if (count > input.remaining()) {
            throw new UndecodableException("a count is " + count + ", with " + input.remaining() + " bytes left");
        }
        for (long index = 0; index < count; index++) {
            if (isMap) {
                input.skipString();
            }
            value(item, level);
        }
    }
}
