package io.ottla.formats.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import io.ottla.formats.protobuf.model.BuiltIns;
import io.ottla.formats.protobuf.model.Names;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The types of the package {@code google.protobuf} that have a form of their own in JSON. */
enum WellKnown {
    ANY("any"),
    DURATION("duration"),
    FIELD_MASK("field_mask"),
    TIMESTAMP("timestamp"),
    /** Struct, ListValue and Value, which are written as their one field. */
    STRUCT("struct"),
    /** Int32Value and the like, which are written as their one field too. */
    WRAPPER("wrappers");

    private static final String PACKAGE = "google.protobuf";
    private static final long SECONDS_OF_YEAR_1 = -62_135_596_800L;
    private static final long SECONDS_OF_YEAR_10000 = 253_402_300_800L;
    private static final long DURATION_SECONDS_MAX = 315_576_000_000L;
    private static final int NANOS_A_SECOND = 1_000_000_000;

    private final String path;

    WellKnown(String name) {
        path = "google/protobuf/" + name + ".proto";
    }

    static Optional<Descriptor> type(String fullName) {
        return Names.parent(fullName).equals(PACKAGE)
                ? Stream.of(values())
                        .map(kind -> kind.file().findMessageTypeByName(Names.within(PACKAGE, fullName)))
                        .filter(Objects::nonNull)
                        .findFirst()
                : Optional.empty();
    }

    static Optional<WellKnown> of(Descriptor type) {
        return type.getContainingType() == null && type.getFile().getPackage().equals(PACKAGE)
                ? Stream.of(values())
                        .filter(kind -> kind.file() == type.getFile())
                        .findFirst()
                : Optional.empty();
    }

    private FileDescriptor file() {
        return BuiltIns.find(path).orElseThrow();
    }

    /** Empty if the time is outside of the type's range. */
    static Optional<String> timestamp(long seconds, int nanos) {
        return seconds >= SECONDS_OF_YEAR_1 && seconds < SECONDS_OF_YEAR_10000 && nanos >= 0 && nanos < NANOS_A_SECOND
                ? Optional.of(Instant.ofEpochSecond(seconds, nanos).toString())
                : Optional.empty();
    }

    /** Empty if the duration is outside of the type's range, or its parts differ in sign. */
    static Optional<String> duration(long seconds, int nanos) {
        if (seconds < -DURATION_SECONDS_MAX
                || seconds > DURATION_SECONDS_MAX
                || Math.abs((long) nanos) >= NANOS_A_SECOND
                || Long.signum(seconds) * Integer.signum(nanos) < 0) {
            return Optional.empty();
        }
        int digits = nanos == 0 ? 0 : nanos % 1_000_000 == 0 ? 3 : nanos % 1_000 == 0 ? 6 : 9;
        BigDecimal total = BigDecimal.valueOf(seconds).add(BigDecimal.valueOf(nanos, 9));
        return Optional.of(total.setScale(digits).toPlainString() + "s");
    }
}
