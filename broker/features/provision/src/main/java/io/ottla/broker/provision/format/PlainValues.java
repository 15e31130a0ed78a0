package io.ottla.broker.provision.format;

import io.ottla.controller.configdef.ConfigType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Spells booleans and numbers as a broker takes them. Kubernetes reads YAML 1.1, which has more spellings for a value
 * without quotes. Any other text stays as it is, for the cluster to judge.
 */
final class PlainValues {
    private static final Pattern TRUE = Pattern.compile("[yY]|[yY]es|YES|[oO]n|ON");
    private static final Pattern FALSE = Pattern.compile("[nN]|[nN]o|NO|[oO]ff|OFF");
    private static final Pattern WHOLE = Pattern.compile("[-+]?\\d{1,30}");
    private static final Pattern REAL =
            Pattern.compile("[-+]?(?:\\d{1,30}(?:\\.\\d{0,30})?|\\.\\d{1,30})(?:[eE][-+]?\\d{1,3})?");
    private static final Pattern WITH_RADIX = Pattern.compile("([-+]?)0(x\\p{XDigit}{1,30}|o[0-7]{1,30}|b[01]{1,70})");
    private static final Map<Character, Integer> RADIXES = Map.of('x', 16, 'o', 8, 'b', 2);

    /** Octal in YAML 1.1, and another, decimal number in YAML 1.2. */
    private static final Pattern OCTAL = Pattern.compile("[-+]?0+[1-7][0-7]{1,30}");

    /** In many countries, this point separates the thousands. */
    private static final Pattern THOUSANDS = Pattern.compile("[1-9]\\d{0,2}\\.000");

    /** Helm and Java print a large number so, also within quotes. */
    private static final Pattern PRINTED_DOUBLE = Pattern.compile("-?\\d(?:\\.\\d{1,30}[eE]\\+?|[eE]\\+)\\d{1,3}");

    /** From here on, a double lacks some whole numbers. */
    private static final BigDecimal ROUNDED_FROM = BigDecimal.valueOf(1L << 53);

    private PlainValues() {}

    /** Goes by the key's type, so that a topic may be named {@code no}. A list is joined by commas. */
    static String setting(Field field, ConfigType type) {
        if (field.value() instanceof Field.Items) {
            return field.items().stream().map(Field::text).collect(Collectors.joining(","));
        }
        return switch (type) {
            case BOOLEAN -> bool(field);
            case SHORT, INT, LONG -> number(field);
            case DOUBLE, STRING, LIST, CLASS, PASSWORD -> text(field);
        };
    }

    static String number(Field field) {
        if (isQuoted(field) || field.text().startsWith("_")) {
            return text(field);
        }
        String digits = field.text().replace("_", "");
        if (OCTAL.matcher(digits).matches()) {
            throw ambiguous(
                    field,
                    new BigInteger(digits, 8) + " or " + new BigInteger(digits),
                    "YAML 1.1 takes a leading zero for octal");
        }
        if (THOUSANDS.matcher(digits).matches()) {
            throw ambiguous(
                    field,
                    digits.replace(".000", "") + " or " + digits.replace(".", ""),
                    "a point can separate thousands");
        }
        Matcher withRadix = WITH_RADIX.matcher(digits);
        if (withRadix.matches()) {
            String marked = withRadix.group(2);
            return new BigInteger(withRadix.group(1) + marked.substring(1), RADIXES.get(marked.charAt(0))).toString();
        }
        if (WHOLE.matcher(digits).matches()) {
            return new BigInteger(digits).toString();
        }
        return REAL.matcher(digits).matches() ? ifWhole(field, digits) : field.text();
    }

    private static String bool(Field field) {
        boolean isTrue = TRUE.matcher(field.text()).matches();
        return !isQuoted(field) && (isTrue || FALSE.matcher(field.text()).matches())
                ? Boolean.toString(isTrue)
                : field.text();
    }

    private static String text(Field field) {
        return PRINTED_DOUBLE.matcher(field.text()).matches() ? ifWhole(field, field.text()) : field.text();
    }

    private static String ifWhole(Field field, String real) {
        BigDecimal number = new BigDecimal(real).stripTrailingZeros();
        if (number.abs().compareTo(ROUNDED_FROM) >= 0) {
            throw field.wrong(field.key() + " is " + field.text()
                    + ", which may have been rounded; write all its digits, in quotes");
        }
        return number.scale() <= 0 ? number.toPlainString() : field.text();
    }

    private static boolean isQuoted(Field field) {
        return field.value() instanceof Field.Text text && text.isQuoted();
    }

    private static WrongDeclarationException ambiguous(Field field, String meanings, String cause) {
        return field.wrong(field.key() + " is " + field.text() + ", which may mean " + meanings + ", since " + cause
                + "; write one of these");
    }
}
