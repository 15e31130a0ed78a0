package io.ottla.formats.json.pattern;

import com.networknt.schema.regex.RegularExpressions;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A part of a pattern that matches one character, in the syntax of both engines.
 *
 * @param size about the memory that it needs in RE2/J, in instructions
 */
record Characters(String forRe2, String forJdk, int size) {
    private static final String ALL = "\\x{0}-\\x{10ffff}";
    private static final String SPACES = "\\x{9}-\\x{d}\\x{20}\\x{a0}\\x{1680}\\x{2000}-\\x{200a}\\x{2028}\\x{2029}"
            + "\\x{202f}\\x{205f}\\x{3000}\\x{feff}";
    private static final String NON_SPACES = "\\x{0}-\\x{8}\\x{e}-\\x{1f}\\x{21}-\\x{9f}\\x{a1}-\\x{167f}"
            + "\\x{1681}-\\x{1fff}\\x{200b}-\\x{2027}\\x{202a}-\\x{202e}\\x{2030}-\\x{205e}\\x{2060}-\\x{2fff}"
            + "\\x{3001}-\\x{fefe}\\x{ff00}-\\x{10ffff}";
    private static final int PROPERTY_SIZE = 50;

    private static final Pattern SHORTHAND = Pattern.compile("\\\\[dDwWsS]");
    private static final Pattern PROPERTY = Pattern.compile("\\\\([pP])(?:\\{([\\w=]+)}|([A-Z]))");
    private static final Pattern SURROGATE_PAIR =
            Pattern.compile("u([dD][89abAB]\\p{XDigit}{2})\\\\u([dD][c-fC-F]\\p{XDigit}{2})");
    private static final Pattern HEXADECIMAL =
            Pattern.compile("[ux]\\{\\p{XDigit}{1,6}}|u\\p{XDigit}{4}|x\\p{XDigit}{2}");
    private static final Pattern OCTAL = Pattern.compile("0[0-7]{0,2}");
    private static final Pattern CONTROL = Pattern.compile("c[a-zA-Z]");

    static final Characters IN_LINE = same("[^\\n\\r\\x{2028}\\x{2029}]");

    static Characters same(String text) {
        return new Characters(text, text, 1);
    }

    /** Reads a character, an escape or a class in brackets. */
    static Characters read(Cursor cursor) {
        if (cursor.skip("[")) {
            return readClass(cursor);
        }
        return readSet(cursor).map(set -> set.within("[")).orElseGet(() -> same(readOne(cursor)));
    }

    private Characters within(String opening) {
        return new Characters(opening + forRe2 + "]", opening + forJdk + "]", size);
    }

    private static Characters readClass(Cursor cursor) {
        boolean isNegated = cursor.skip("^");
        if (cursor.skip("]")) {
            return same(ALL).within(isNegated ? "[" : "[^");
        }
        StringBuilder forRe2 = new StringBuilder();
        StringBuilder forJdk = new StringBuilder();
        int size = 1;
        while (!cursor.skip("]")) {
            Characters part = readSet(cursor).orElseGet(() -> readRange(cursor));
            forRe2.append(part.forRe2);
            forJdk.append(part.forJdk);
            size += part.size - 1;
        }
        return new Characters(forRe2.toString(), forJdk.toString(), size).within(isNegated ? "[^" : "[");
    }

    private static Characters readRange(Cursor cursor) {
        String first = readOne(cursor);
        if (cursor.sees("-]") || !cursor.skip("-")) {
            return same(first);
        }
        // Next to a set, as in [a-\d], the hyphen stands for itself.
        String withHyphen = first + "\\x{2d}";
        return readSet(cursor)
                .map(set -> new Characters(withHyphen + set.forRe2, withHyphen + set.forJdk, set.size))
                .orElseGet(() -> same(first + "-" + readOne(cursor)));
    }

    /** Reads an escape that stands for several characters. The result belongs between brackets. */
    private static Optional<Characters> readSet(Cursor cursor) {
        return cursor.take(SHORTHAND)
                .map(shorthand -> same(
                        switch (shorthand.group()) {
                            case "\\s" -> SPACES;
                            case "\\S" -> NON_SPACES;
                            default -> shorthand.group();
                        }))
                .or(() -> cursor.take(PROPERTY).map(Characters::property));
    }

    private static Characters property(Matcher escape) {
        String given = Objects.requireNonNullElse(escape.group(2), escape.group(3));
        String shortened = RegularExpressions.replaceLongformCharacterProperties(
                "\\p{" + given.substring(given.indexOf('=') + 1) + "}");
        String name = shortened.substring("\\p{".length());
        String start = "\\" + escape.group(1) + "{";
        boolean isNameOfJdk = name.startsWith("Is") || name.startsWith("In") || name.startsWith("java");
        return new Characters(start + name, start + (isNameOfJdk ? "" : "Is") + name, PROPERTY_SIZE);
    }

    private static String readOne(Cursor cursor) {
        int point = cursor.skip("\\") ? readEscaped(cursor) : cursor.nextCodePoint();
        return isAlphanumeric(point) ? Character.toString(point) : "\\x{" + Integer.toHexString(point) + "}";
    }

    private static int readEscaped(Cursor cursor) {
        return cursor.take(SURROGATE_PAIR)
                .map(pair -> Character.toCodePoint((char) hex(pair.group(1)), (char) hex(pair.group(2))))
                .or(() -> cursor.take(HEXADECIMAL).map(code -> hex(code.group().replaceAll("[ux{}]", ""))))
                .or(() -> cursor.take(OCTAL).map(code -> Integer.parseInt(code.group(), 8)))
                .or(() -> cursor.take(CONTROL).map(code -> code.group().charAt(1) % 32))
                .orElseGet(() -> readNamed(cursor));
    }

    private static int readNamed(Cursor cursor) {
        int point = cursor.nextCodePoint();
        int index = "btnvfr".indexOf(point);
        if (index < 0 && isAlphanumeric(point)) {
            throw cursor.fault("Unknown escape \\" + Character.toString(point));
        }
        return index < 0 ? point : '\b' + index;
    }

    private static int hex(String digits) {
        return Integer.parseInt(digits, 16);
    }

    private static boolean isAlphanumeric(int point) {
        return point < 128 && Character.isLetterOrDigit(point);
    }
}
