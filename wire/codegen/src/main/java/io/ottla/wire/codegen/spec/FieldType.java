package io.ottla.wire.codegen.spec;

import java.util.Locale;

/**
 * The type of a field in Kafka's message specs, such as {@code int32}, {@code []string} or {@code []TopicData}.
 * Immutable.
 */
public sealed interface FieldType {

    /** The built-in types. */
    enum Primitive implements FieldType {
        BOOL(1),
        INT8(1),
        INT16(2),
        UINT16(2),
        INT32(4),
        UINT32(4),
        INT64(8),
        FLOAT64(8),
        UUID(16),
        STRING(-1),
        BYTES(-1),
        RECORDS(-1);

        private final int fixedSize;

        Primitive(int fixedSize) {
            this.fixedSize = fixedSize;
        }

        /** The encoded size in bytes; -1 if it depends on the value. */
        public int fixedSize() {
            return fixedSize;
        }

        public boolean isFixedSize() {
            return fixedSize > 0;
        }

        @Override
        public boolean canBeNull() {
            return !isFixedSize();
        }

        static Primitive named(String name) {
            for (Primitive type : values()) {
                if (type.name().toLowerCase(Locale.ROOT).equals(name)) {
                    return type;
                }
            }
            return null;
        }
    }

    /** A struct that the same message defines. */
    record Struct(String name) implements FieldType {
        @Override
        public boolean canBeNull() {
            return true;
        }
    }

    /** A list; the specs have no lists of lists. */
    record Array(FieldType element) implements FieldType {
        @Override
        public boolean canBeNull() {
            return true;
        }
    }

    /** Tells if the type has an encoding for null. */
    boolean canBeNull();

    /** Parses a type name of the specs. */
    static FieldType parse(String text) {
        if (text.startsWith("[]")) {
            FieldType element = parse(text.substring(2));
            if (element instanceof Array || element == Primitive.RECORDS || element == Primitive.BYTES) {
                throw new SpecException("unsupported list type " + text);
            }
            return new Array(element);
        }
        Primitive primitive = Primitive.named(text);
        if (primitive != null) {
            return primitive;
        }
        if (text.isEmpty() || !Character.isUpperCase(text.charAt(0))) {
            throw new SpecException("unknown type \"" + text + "\"");
        }
        return new Struct(text);
    }
}
