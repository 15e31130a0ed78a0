package io.ottla.broker.text.terminal;

import java.util.HexFormat;
import java.util.regex.Pattern;

/** Keeps foreign text from controlling a terminal: C0, DEL, C1, and the characters that turn or hide text. */
public final class SafeText {
    /** The characters that move the cursor or turn the direction of text. */
    public static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");

    private static final char ZERO_WIDTH_NON_JOINER = 0x200c;
    private static final char ZERO_WIDTH_JOINER = 0x200d;

    private SafeText() {}

    /** Replaces each control character by {@code ?}, line breaks too. This suits a line with names. */
    public static String line(String text) {
        return UNPRINTABLE.matcher(text).replaceAll("?");
    }

    /**
     * Writes each control character as JSON does: a backslash, {@code u} and four digits. This suits records and JSON,
     * which keeps its meaning. Line feeds and tabs stay, and so do the joiners that emoji and Persian need.
     */
    public static String escaped(String text) {
        return UNPRINTABLE.matcher(text).replaceAll(found -> replacement(found.group()));
    }

    private static String replacement(String control) {
        char first = control.charAt(0);
        if (first == '\n' || first == '\t' || first == ZERO_WIDTH_NON_JOINER || first == ZERO_WIDTH_JOINER) {
            return control;
        }
        StringBuilder text = new StringBuilder();
        // The matcher takes two backslashes for one.
        control.chars()
                .forEach(unit -> text.append("\\\\u").append(HexFormat.of().toHexDigits((char) unit)));
        return text.toString();
    }
}
