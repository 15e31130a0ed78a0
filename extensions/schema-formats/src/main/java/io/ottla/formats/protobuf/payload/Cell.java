package io.ottla.formats.protobuf.payload;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.EnumDescriptor;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.ottla.formats.protobuf.model.Literals;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * A value as it lies in the bytes.
 *
 * @param bits the value of a varint, or of 4 or 8 bytes
 * @param start with {@code end}, the place of the content of any other value
 */
public record Cell(ByteBuffer source, int wireType, long bits, int start, int end) implements Datum {
    /** The value of a field that is missing. */
    public static final Cell ZERO = new Cell(ByteBuffer.allocate(0), WireFormat.WIRETYPE_VARINT, 0, 0, 0);

    public String integer(FieldDescriptor.Type type) {
        long zigzag = type == FieldDescriptor.Type.SINT32 ? Integer.toUnsignedLong((int) bits) : bits;
        boolean isZigzag = type == FieldDescriptor.Type.SINT32 || type == FieldDescriptor.Type.SINT64;
        return Literals.integer(type, isZigzag ? CodedInputStream.decodeZigZag64(zigzag) : bits);
    }

    /** Returns a {@code Float} or a {@code Double}. */
    public Number real(FieldDescriptor.Type type) {
        if (type == FieldDescriptor.Type.FLOAT) {
            return Float.intBitsToFloat((int) bits);
        }
        return Double.longBitsToDouble(bits);
    }

    public Optional<String> nameIn(EnumDescriptor type) {
        return Optional.ofNullable(type.findValueByNumber((int) bits)).map(EnumValueDescriptor::getName);
    }

    public byte[] bytes() {
        byte[] bytes = new byte[length()];
        source.get(start, bytes);
        return bytes;
    }

    int length() {
        return end - start;
    }

    boolean isZero() {
        return bits == 0 && start == end;
    }

    Cursor content() {
        return new Cursor(source, start, end);
    }
}
