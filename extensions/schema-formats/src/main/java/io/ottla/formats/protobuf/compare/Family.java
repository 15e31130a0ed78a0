package io.ottla.formats.protobuf.compare;

import com.google.protobuf.Descriptors.FieldDescriptor;

/** The types that share an encoding. */
enum Family {
    VARINT,
    ZIGZAG,
    FIXED32,
    FIXED64,
    FLOAT,
    DOUBLE,
    BYTES,
    MESSAGE,
    GROUP;

    static Family of(FieldDescriptor.Type type) {
        return switch (type) {
            case INT32, INT64, UINT32, UINT64, BOOL, ENUM -> VARINT;
            case SINT32, SINT64 -> ZIGZAG;
            case FIXED32, SFIXED32 -> FIXED32;
            case FIXED64, SFIXED64 -> FIXED64;
            case FLOAT -> FLOAT;
            case DOUBLE -> DOUBLE;
            case STRING, BYTES -> BYTES;
            case MESSAGE -> MESSAGE;
            case GROUP -> GROUP;
        };
    }
}
