package io.ottla.formats.protobuf.model;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import java.io.ByteArrayOutputStream;

/** Writes fields in Protobuf's binary form. */
public final class WireWriter {
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    public void number(FieldDescriptor field, long bits) {
        tag(field.getNumber(), field.getLiteType().getWireType());
        withoutTag(field, bits);
    }

    /** Writes a number as a packed list has it. */
    public void withoutTag(FieldDescriptor field, long bits) {
        int wireType = field.getLiteType().getWireType();
        if (wireType != WireFormat.WIRETYPE_VARINT) {
            int size = wireType == WireFormat.WIRETYPE_FIXED32 ? Integer.SIZE : Long.SIZE;
            for (int shift = 0; shift < size; shift += Byte.SIZE) {
                out.write((int) (bits >> shift));
            }
        } else if (field.getType() == FieldDescriptor.Type.SINT32 || field.getType() == FieldDescriptor.Type.SINT64) {
            zigzag(bits);
        } else {
            varint(bits);
        }
    }

    public void zigzag(long value) {
        varint((value << 1) ^ (value >> 63));
    }

    public void delimited(int number, ByteString bytes) {
        tag(number, WireFormat.WIRETYPE_LENGTH_DELIMITED);
        varint(bytes.size());
        append(bytes);
    }

    public WireWriter message(FieldDescriptor field, ByteString fields) {
        if (Fields.isDelimited(field)) {
            tag(field.getNumber(), WireFormat.WIRETYPE_START_GROUP);
            append(fields);
            tag(field.getNumber(), WireFormat.WIRETYPE_END_GROUP);
        } else {
            delimited(field.getNumber(), fields);
        }
        return this;
    }

    public void append(ByteString fields) {
        out.writeBytes(fields.toByteArray());
    }

    public ByteString bytes() {
        return ByteString.copyFrom(out.toByteArray());
    }

    private void tag(int number, int wireType) {
        varint(((long) number << 3) | wireType);
    }

    private void varint(long value) {
        long rest = value;
        for (; (rest >>> 7) != 0; rest >>>= 7) {
            out.write((int) rest | 0x80);
        }
        out.write((int) rest);
    }
}
