package io.ottla.formats.avro;

import io.ottla.formats.encode.Given;
import io.ottla.formats.encode.Whole;
import io.ottla.registry.format.UnencodableException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.avro.Schema;

/** Reads the forms that {@link LogicalValues} writes. A time may also be its plain number. Nothing is rounded. */
final class LogicalInput {
    private static final String A_UUID = "a UUID such as \"123e4567-e89b-12d3-a456-426614174000\"";
    private static final Pattern UUID_TEXT =
            Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\p{XDigit}{32}");
    private static final Pattern DURATION =
            Pattern.compile("P(?=.)(?:(\\d{1,10})M)?(?:(\\d{1,10})D)?(?:T(\\d{1,7}(?:\\.\\d{1,3})?)S)?");

    /** A byte holds fewer than three digits. */
    private static final int DIGITS_MAX = 3 * LogicalValues.DECIMAL_SIZE_MAX;

    /** @param precision the most digits, of which {@code scale} follow the point */
    private record Digits(int precision, int scale) {
        static Digits of(Schema type) {
            int precision =
                    type.getObjectProp("precision") instanceof Integer stated && stated > 0 ? stated : DIGITS_MAX;
            return new Digits(Math.min(precision, DIGITS_MAX), LogicalValues.scale(type));
        }
    }

    /** Avro copies a property at each call, and a wrong one may be a long list. */
    private final IdentityHashMap<Schema, Digits> decimals = new IdentityHashMap<>(2);

    /** Reads an int or a long. */
    long number(Schema type, Given given) throws UnencodableException {
        Whole range = type.getType() == Schema.Type.INT ? Whole.INT32 : Whole.INT64;
        if (given.json().isNumber()) {
            return range.of(given);
        }
        String logicalType = LogicalValues.logicalType(type);
        long value = switch (logicalType) {
            case "date" ->
                time(
                        given,
                        logicalType,
                        "2030-01-31",
                        text -> LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC));
            case "time-millis", "time-micros" ->
                time(
                        given,
                        logicalType,
                        "14:30:00",
                        text -> Instant.EPOCH.plusNanos(LocalTime.parse(text).toNanoOfDay()));
            case "timestamp-millis", "timestamp-micros", "timestamp-nanos" ->
                time(
                        given,
                        logicalType,
                        "2030-01-31T14:30:00Z",
                        text -> OffsetDateTime.parse(text).toInstant());
            case "local-timestamp-millis", "local-timestamp-micros", "local-timestamp-nanos" ->
                time(
                        given,
                        logicalType,
                        "2030-01-31T14:30:00",
                        text -> LocalDateTime.parse(text).toInstant(ZoneOffset.UTC));
            default -> range.of(given);
        };
        given.require(range == Whole.INT64 || value == (int) value, "within the range of an int");
        return value;
    }

    private static long time(Given given, String logicalType, String example, Function<String, Instant> parser)
            throws UnencodableException {
        String expected = "a " + logicalType + " such as \"" + example + "\"";
        Duration unit = unitOf(logicalType).getDuration();
        try {
            Instant time = parser.apply(given.text(expected).replace(' ', 'T'));
            if (time.getNano() % unit.toNanos() != 0) {
                throw given.refusal("has more digits of a second than a " + logicalType + " holds");
            }
            return Duration.ofSeconds(time.getEpochSecond(), time.getNano()).dividedBy(unit);
        } catch (DateTimeException malformed) {
            throw given.mustBe(expected);
        } catch (ArithmeticException overflow) {
            throw given.mustBe("within the range of a " + logicalType);
        }
    }

    private static ChronoUnit unitOf(String logicalType) {
        return switch (logicalType.substring(logicalType.lastIndexOf('-') + 1)) {
            case "millis" -> ChronoUnit.MILLIS;
            case "micros" -> ChronoUnit.MICROS;
            case "nanos" -> ChronoUnit.NANOS;
            default -> ChronoUnit.DAYS;
        };
    }

    byte[] string(Schema type, Given given) throws UnencodableException {
        if (LogicalValues.logicalType(type).equals("uuid")) {
            uuid(given);
        }
        return given.utf8();
    }

    /** Reads bytes or a fixed. The caller checks the size. */
    byte[] bytes(Schema type, Given given) throws UnencodableException {
        String logicalType = LogicalValues.logicalType(type);
        int fixedSize = type.getType() == Schema.Type.FIXED ? type.getFixedSize() : 0;
        if (logicalType.equals("decimal") && fixedSize <= LogicalValues.DECIMAL_SIZE_MAX) {
            Digits digits = decimals.computeIfAbsent(type, Digits::of);
            if (digits.scale() >= 0 && digits.scale() <= LogicalValues.DECIMAL_SIZE_MAX) {
                return decimal(given, digits, fixedSize);
            }
        }
        if (logicalType.equals("uuid") && fixedSize == LogicalValues.UUID_BYTES) {
            return uuid(given);
        }
        return logicalType.equals("duration") && fixedSize == LogicalValues.DURATION_BYTES
                ? duration(given)
                : given.base64();
    }

    /** Reads bytes or a fixed in Avro's own JSON. The caller checks the size. */
    byte[] characters(Schema type, Given given) throws UnencodableException {
        String expected = "a string with a character up to U+00FF for each byte";
        String text = given.text(expected);
        given.require(text.chars().allMatch(character -> character >>> Byte.SIZE == 0), expected);
        byte[] bytes = text.getBytes(StandardCharsets.ISO_8859_1);
        if (LogicalValues.logicalType(type).equals("decimal") && bytes.length <= LogicalValues.DECIMAL_SIZE_MAX) {
            int precision = decimals.computeIfAbsent(type, Digits::of).precision();
            given.require(
                    bytes.length > 0 && new BigDecimal(new BigInteger(bytes)).precision() <= precision,
                    "the bytes of a decimal with at most " + precision + " digits");
        }
        return bytes;
    }

    private static byte[] decimal(Given given, Digits digits, int lengthMin) throws UnencodableException {
        BigDecimal number = given.decimal("a decimal number").stripTrailingZeros();
        int wholeDigitsMax = digits.precision() - digits.scale();
        if (number.scale() > digits.scale()
                || (number.signum() != 0 && number.precision() - number.scale() > wholeDigitsMax)) {
            throw given.mustBe("a number with at most " + wholeDigitsMax + " digits before the point and "
                    + digits.scale() + " after it");
        }
        byte[] shortest = number.setScale(digits.scale()).unscaledValue().toByteArray();
        byte[] padded = new byte[Math.max(lengthMin, shortest.length)];
        Arrays.fill(padded, (byte) (number.signum() < 0 ? -1 : 0));
        System.arraycopy(shortest, 0, padded, padded.length - shortest.length, shortest.length);
        return padded;
    }

    private static byte[] uuid(Given given) throws UnencodableException {
        String text = given.text(A_UUID);
        given.require(UUID_TEXT.matcher(text).matches(), A_UUID);
        return HexFormat.of().parseHex(text.replace("-", ""));
    }

    private static byte[] duration(Given given) throws UnencodableException {
        String expected = "months, days and seconds such as \"P1M2DT3.500S\"";
        Matcher parts = DURATION.matcher(given.text(expected));
        given.require(parts.matches(), expected);
        ByteBuffer bytes = ByteBuffer.allocate(LogicalValues.DURATION_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (int group = 1; group <= parts.groupCount(); group++) {
            BigDecimal number = new BigDecimal(Objects.requireNonNullElse(parts.group(group), "0"));
            boolean isSeconds = group == parts.groupCount();
            long count = (isSeconds ? number.movePointRight(3) : number).longValue();
            given.require(count >>> Integer.SIZE == 0, "within the range of a duration");
            bytes.putInt((int) count);
        }
        return bytes.array();
    }
}
