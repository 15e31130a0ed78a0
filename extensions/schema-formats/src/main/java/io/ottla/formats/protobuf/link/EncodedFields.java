package io.ottla.formats.protobuf.link;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.WireFormat;
import io.ottla.formats.protobuf.model.Budget;
import io.ottla.formats.protobuf.model.Fields;
import java.io.IOException;

/** Counts the heap of a message before it is decoded. Two bytes can stand for an object. */
final class EncodedFields {
    /** An unknown field gets five lists and a place in a tree. */
    private static final int PARTS_OF_UNKNOWN = 5;

    private static final int PARTS_OF_MESSAGE = 3;

    private final CodedInputStream in;
    private final Budget budget;

    EncodedFields(byte[] bytes, Budget budget) {
        in = CodedInputStream.newInstance(bytes);
        this.budget = budget;
    }

    /** Stops below the last level, where the decoding fails. */
    void count(Descriptor type, int levelsLeft) throws IOException {
        for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
            FieldDescriptor field = type.findFieldByNumber(WireFormat.getTagFieldNumber(tag));
            int wireType = WireFormat.getTagWireType(tag);
            boolean isKnown = field != null && field.getLiteType().getWireType() == wireType;
            if (isKnown && Fields.isMessage(field) && levelsLeft > 0) {
                countParts(PARTS_OF_MESSAGE);
                int outerLimit = in.pushLimit(in.readRawVarint32());
                count(field.getMessageType(), levelsLeft - 1);
                in.popLimit(outerLimit);
            } else {
                countParts(isKnown ? 1 : PARTS_OF_UNKNOWN);
                // The fields of a group are counted as they follow, without a skip.
                if (wireType != WireFormat.WIRETYPE_START_GROUP && wireType != WireFormat.WIRETYPE_END_GROUP) {
                    in.skipField(tag);
                }
            }
        }
    }

    private void countParts(int parts) {
        for (int part = 0; part < parts; part++) {
            budget.count(Budget.Part.ENCODED);
        }
    }
}
