package io.ottla.formats.protobuf.compare;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.GenericDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import io.ottla.formats.protobuf.model.Fields;
import io.ottla.formats.protobuf.model.Maps;
import io.ottla.formats.protobuf.model.Names;
import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Incompatibility;
import java.util.ArrayList;
import java.util.List;

/** Words the failures. The new schema is the reader or the writer, and each remedy is a change to it. */
final class Findings {
    private final List<Incompatibility> all = new ArrayList<>();
    private final boolean newReads;

    Findings(Direction direction) {
        newReads = direction == Direction.BACKWARD;
    }

    List<Incompatibility> all() {
        return all;
    }

    static String placeOf(GenericDescriptor declaration) {
        return Names.within(declaration.getFile().getPackage(), declaration.getFullName());
    }

    void missingMessage(Descriptor written) {
        if (newReads) {
            add(written, "the new schema removes this message", "Keep the message, even if no field uses it.");
        } else {
            add(
                    written,
                    "the new schema adds this message, which the earlier schema lacks",
                    "Declare it in an imported file, or use the level BACKWARD.");
        }
    }

    void requiredOnlyInWriter(FieldDescriptor written) {
        if (newReads) {
            add(written, "the new schema removes this required field", "Keep the field. It may become optional.");
        } else {
            add(written, "the new schema adds it as a required field", "Make it optional.");
        }
    }

    void requiredOnlyInReader(FieldDescriptor read, boolean isWritten) {
        if (newReads) {
            add(
                    read,
                    isWritten ? "the new schema makes it required" : "the new schema adds it as a required field",
                    "Make it optional.");
        } else {
            add(read, "the earlier schema requires it, and the new schema does not", "Keep it as a required field.");
        }
    }

    void otherType(FieldDescriptor read, FieldDescriptor written) {
        FieldDescriptor newer = newReads ? read : written;
        String earlierType = typeOf(newReads ? written : read);
        add(
                newer,
                "the new schema changes the type of field " + read.getNumber() + " from " + earlierType + " to "
                        + typeOf(newer),
                "Keep " + earlierType + ", or reserve the number and give the field a new one.");
    }

    void otherLabel(FieldDescriptor read, FieldDescriptor written) {
        FieldDescriptor newer = newReads ? read : written;
        String earlierLabel = Fields.label(newReads ? written : read);
        add(
                newer,
                "the new schema changes the numeric field " + read.getNumber() + " from " + earlierLabel + " to "
                        + Fields.label(newer),
                "Keep it " + earlierLabel + ", or reserve the number and give the field a new one.");
    }

    void missingInOneof(FieldDescriptor written, OneofDescriptor oneof) {
        if (newReads) {
            add(
                    written,
                    "the new schema removes it from the oneof " + oneof.getName(),
                    "Keep it there, and mark it as deprecated.");
        } else {
            add(
                    written,
                    "the new schema adds it to the oneof " + oneof.getName(),
                    "Declare it outside of the oneof, or use the level BACKWARD.");
        }
    }

    void joinedInOneof(OneofDescriptor oneof, FieldDescriptor one, FieldDescriptor other) {
        String both = one.getName() + " and " + other.getName();
        if (newReads) {
            add(
                    oneof,
                    "the new schema puts " + both + " into this oneof, but earlier records may have both",
                    "Move at most one existing field into a new oneof, and none into an existing one.");
        } else {
            add(
                    oneof,
                    "the new schema allows both " + both + ", but the earlier schema keeps only one of them",
                    "Keep them in one oneof.");
        }
    }

    static String typeOf(FieldDescriptor field) {
        if (Maps.isMap(field)) {
            Descriptor entry = field.getMessageType();
            return "map<" + Names.ofType(entry.findFieldByNumber(Maps.KEY)) + ", "
                    + Names.ofType(entry.findFieldByNumber(Maps.VALUE)) + ">";
        }
        return (Fields.isGroup(field) ? "group " : Fields.isDelimited(field) ? "delimited " : "") + Names.ofType(field);
    }

    private void add(GenericDescriptor declaration, String problem, String remedy) {
        all.add(new Incompatibility(placeOf(declaration), problem, remedy));
    }
}
