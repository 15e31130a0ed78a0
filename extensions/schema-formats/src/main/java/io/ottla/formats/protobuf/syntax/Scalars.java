package io.ottla.formats.protobuf.syntax;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.ottla.formats.protobuf.model.Literals;
import io.ottla.formats.protobuf.model.Names;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a written value as a scalar. The result is empty if the value does not fit the type. */
public final class Scalars {
    private static final Pattern INTEGER = Pattern.compile("(-?)(?:0[xX](\\p{XDigit}+)|(0[0-7]*)|([1-9]\\d*))");
    private static final Pattern REAL = Pattern.compile("-?(\\d+(\\.\\d*)?|\\.\\d+)([eE][+-]?\\d+)?[fF]?");
    private static final int SHOWN_LENGTH_MAX = 50;

    private Scalars() {}

    static boolean isNumber(String word) {
        return INTEGER.matcher(word).matches() || REAL.matcher(word).matches();
    }

    /** Returns the bits of an integer of the given type. */
    public static Optional<Long> integer(Value value, FieldDescriptor.Type type) {
        int bits = type.getJavaType() == FieldDescriptor.JavaType.LONG ? Long.SIZE : Integer.SIZE;
        return whole(value)
                .filter(number -> Literals.isUnsigned(type)
                        ? number.signum() >= 0 && number.bitLength() <= bits
                        : number.bitLength() < bits)
                .map(BigInteger::longValue);
    }

    private static Optional<BigInteger> whole(Value value) {
        Matcher number = INTEGER.matcher(wordOf(value));
        if (!number.matches()) {
            return Optional.empty();
        }
        int group = number.group(2) != null ? 2 : number.group(3) != null ? 3 : 4;
        int radix = group == 2 ? 16 : group == 3 ? 8 : 10;
        return Optional.of(new BigInteger(number.group(1) + number.group(group), radix));
    }

    public static Optional<Double> real(Value value) {
        String word = wordOf(value);
        double sign = word.startsWith("-") ? -1 : 1;
        return switch (word.substring(sign < 0 ? 1 : 0).toLowerCase(Locale.ROOT)) {
            case "inf", "infinity" -> Optional.of(sign * Double.POSITIVE_INFINITY);
            case "nan" -> Optional.of(Double.NaN);
            default ->
                whole(value)
                        .map(number -> Math.copySign(number.doubleValue(), sign))
                        .or(() -> REAL.matcher(word).matches() ? Optional.of(Double.valueOf(word)) : Optional.empty());
        };
    }

    public static Optional<Boolean> bool(Value value) {
        return switch (wordOf(value)) {
            case "true", "True", "t", "1" -> Optional.of(true);
            case "false", "False", "f", "0" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    public static Optional<ByteString> bytes(Value value) {
        return value instanceof Value.Quoted quoted ? Optional.of(quoted.bytes()) : Optional.empty();
    }

    public static Optional<String> name(Value value) {
        return Optional.of(wordOf(value)).filter(Names::isIdentifier);
    }

    /** The clause that says that a value does not fit a type. */
    public static String misfit(Value value, String type) {
        return "needs a value of the type " + type + ", but has " + shown(value.toString());
    }

    static String shown(String text) {
        return text.length() > SHOWN_LENGTH_MAX ? text.substring(0, SHOWN_LENGTH_MAX) + "..." : text;
    }

    private static String wordOf(Value value) {
        return value instanceof Value.Word word ? word.text() : "";
    }
}
