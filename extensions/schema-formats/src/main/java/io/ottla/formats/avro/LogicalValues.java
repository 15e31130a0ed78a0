package io.ottla.formats.avro;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.apache.avro.Schema;
import tools.jackson.core.JsonGenerator;

/**
 * Writes values of logical types as people read them: times by ISO 8601, decimals as numbers. A value that does not fit
 * its logical type is written as its plain type. Plain bytes are Base64.
 */
final class LogicalValues {
    /** Bounds both the bytes and the scale of a decimal. Printing a longer one takes much time. */
    static final int DECIMAL_SIZE_MAX = 1_000;

    static final int UUID_BYTES = 16;
    static final int DURATION_BYTES = 12;

    private final JsonGenerator json;

    /** Avro copies a property at each call, and a wrong scale may be a long list. */
    private final IdentityHashMap<Schema, Integer> scales = new IdentityHashMap<>(2);

    LogicalValues(JsonGenerator json) {
        this.json = json;
    }

    void writeNumber(Schema type, long value) {
        Optional<String> time = time(logicalType(type), value);
        if (time.isPresent()) {
            json.writeString(time.get());
        } else {
            json.writeNumber(value);
        }
    }

    void writeBytes(Schema type, byte[] value) {
        String logicalType = logicalType(type);
        boolean isFixed = type.getType() == Schema.Type.FIXED;
        int scale = logicalType.equals("decimal") ? scales.computeIfAbsent(type, LogicalValues::scale) : -1;
        if (scale >= 0 && scale <= DECIMAL_SIZE_MAX && value.length > 0 && value.length <= DECIMAL_SIZE_MAX) {
            json.writeNumber(new BigDecimal(new BigInteger(value), scale).toPlainString());
        } else if (isFixed && logicalType.equals("uuid") && value.length == UUID_BYTES) {
            ByteBuffer halves = ByteBuffer.wrap(value);
            json.writeString(new UUID(halves.getLong(), halves.getLong()).toString());
        } else if (isFixed && logicalType.equals("duration") && value.length == DURATION_BYTES) {
            json.writeString(duration(ByteBuffer.wrap(value).order(ByteOrder.LITTLE_ENDIAN)));
        } else {
            json.writeBinary(value);
        }
    }

    static String logicalType(Schema type) {
        return Objects.requireNonNullElse(type.getProp("logicalType"), "");
    }

    /** Returns -1 if the scale is not a whole number. */
    static int scale(Schema type) {
        return type.getObjectProp("scale", 0) instanceof Integer scale ? scale : -1;
    }

    private static String duration(ByteBuffer parts) {
        long months = Integer.toUnsignedLong(parts.getInt());
        long days = Integer.toUnsignedLong(parts.getInt());
        long millis = Integer.toUnsignedLong(parts.getInt());
        return "P" + months + "M" + days + "DT" + BigDecimal.valueOf(millis, 3).toPlainString() + "S";
    }

    private static Optional<String> time(String logicalType, long value) {
        try {
            return Optional.ofNullable(
                    switch (logicalType) {
                        case "date" -> LocalDate.ofEpochDay(value).toString();
                        case "time-millis" -> timeOfDay(Math.multiplyExact(value, 1_000_000));
                        case "time-micros" -> timeOfDay(Math.multiplyExact(value, 1_000));
                        case "timestamp-millis" ->
                            instant(value, ChronoUnit.MILLIS).toString();
                        case "timestamp-micros" ->
                            instant(value, ChronoUnit.MICROS).toString();
                        case "timestamp-nanos" ->
                            instant(value, ChronoUnit.NANOS).toString();
                        case "local-timestamp-millis" -> local(instant(value, ChronoUnit.MILLIS));
                        case "local-timestamp-micros" -> local(instant(value, ChronoUnit.MICROS));
                        case "local-timestamp-nanos" -> local(instant(value, ChronoUnit.NANOS));
                        default -> null;
                    });
        } catch (DateTimeException | ArithmeticException outOfRange) {
            return Optional.empty();
        }
    }

    private static String timeOfDay(long nanos) {
        return DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.ofNanoOfDay(nanos));
    }

    private static Instant instant(long value, ChronoUnit unit) {
        return Instant.EPOCH.plus(value, unit);
    }

    private static String local(Instant instant) {
        return DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(LocalDateTime.ofInstant(instant, ZoneOffset.UTC));
    }
}
