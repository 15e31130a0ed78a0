package io.ottla.formats.protobuf.compare;

import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.ottla.registry.format.Direction;
import io.ottla.registry.format.Incompatibility;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** Words the misreadings, as {@link Findings} does the failures. A field has at most one. */
final class Misreadings {
    private static final int KEPT_MAX = 100;
    private static final String OR_NEW_NUMBER = ", or reserve the number and give the field a new one.";

    private final Map<String, Incompatibility> byPlace = new LinkedHashMap<>();
    private final boolean newReads;

    Misreadings(Direction direction) {
        newReads = direction == Direction.BACKWARD;
    }

    Collection<Incompatibility> all() {
        return byPlace.values();
    }

    /** Readers find a record's class by its full name, and so does an Any. */
    void otherPackage(FileDescriptor reader, FileDescriptor writer) {
        String before = packageOf(earlier(reader, writer));
        add(
                "the package",
                "the new schema changes it from " + before + " to " + packageOf(newer(reader, writer)),
                "Keep the earlier package, or use another subject.");
    }

    void otherField(FieldDescriptor read, FieldDescriptor written) {
        add(
                read,
                written,
                "the new schema gives it the number " + read.getNumber() + ", which was that of "
                        + earlier(read, written).getName(),
                "Keep the number of each field.");
    }

    void oneOfMany(FieldDescriptor read, FieldDescriptor written) {
        if (newReads) {
            add(
                    read,
                    written,
                    "the new schema has one value where earlier records have a list",
                    "Keep it repeated" + OR_NEW_NUMBER);
        } else {
            add(
                    read,
                    written,
                    "the new schema has a list where the earlier schema reads one value",
                    "Keep it single" + OR_NEW_NUMBER);
        }
    }

    void narrowerType(FieldDescriptor read, FieldDescriptor written) {
        String before = Findings.typeOf(earlier(read, written));
        add(
                read,
                written,
                "the new schema changes the type of field " + read.getNumber() + " from " + before + " to "
                        + Findings.typeOf(newer(read, written)) + ", and " + Findings.typeOf(read)
                        + " lacks some values of " + Findings.typeOf(written),
                "Keep " + before + OR_NEW_NUMBER);
    }

    void movedValue(
            FieldDescriptor read,
            FieldDescriptor written,
            EnumValueDescriptor readValue,
            EnumValueDescriptor writtenValue) {
        add(
                read,
                written,
                "the new schema changes the number of the enum's value " + readValue.getName() + " from "
                        + earlier(readValue, writtenValue).getNumber() + " to "
                        + newer(readValue, writtenValue).getNumber(),
                "Keep the number of each value.");
    }

    void otherDefault(FieldDescriptor read, FieldDescriptor written) {
        add(
                read,
                written,
                "the new schema changes the default, which a record without the field stands for, from "
                        + Values.defaultOf(earlier(read, written)) + " to " + Values.defaultOf(newer(read, written)),
                "Keep the default" + OR_NEW_NUMBER);
    }

    private static String packageOf(FileDescriptor file) {
        return file.getPackage().isEmpty() ? "none" : file.getPackage();
    }

    private <T> T newer(T ofReader, T ofWriter) {
        return newReads ? ofReader : ofWriter;
    }

    private <T> T earlier(T ofReader, T ofWriter) {
        return newReads ? ofWriter : ofReader;
    }

    private void add(FieldDescriptor read, FieldDescriptor written, String problem, String remedy) {
        add(Findings.placeOf(newer(read, written)), problem, remedy);
    }

    private void add(String place, String problem, String remedy) {
        if (byPlace.size() < KEPT_MAX) {
            byPlace.putIfAbsent(place, new Incompatibility(place, problem, remedy, Incompatibility.Harm.MISREADS));
        }
    }
}
