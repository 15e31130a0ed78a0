package io.ottla.broker.config;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Removes what shells, env files and spreadsheets put around a value: quotes, and commas or semicolons at its end. For
 * example, {@code "3",,} is read as {@code 3}.
 *
 * <p>Secrets and the values of unknown keys stay unchanged, since any character in them may be intended.
 */
public final class SettingValue {
    private static final Pattern IN_QUOTES = Pattern.compile(
            "\"((?:[^\"]|\"\")*)\"|'([^']*)'|[\u201C\u201E\u201D]([^\u201C\u201E\u201D]*)[\u201C\u201D]");

    private static final String QUOTES = "\"'\u201C\u201E\u201D";
    private static final Pattern EMPTY_CELLS = Pattern.compile("[,;\\s]+$");
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");

    /** A line whose last quote or separator has a backslash before it, as in {@code log.dirs=/data\;}. */
    private static final Pattern ESCAPED_END = Pattern.compile("(?s).*\\\\[\"',;]\\s*");

    private SettingValue() {}

    /**
     * Returns the value in a line of a properties file. The name of a directory or a key prefix may contain quotes and
     * separators, so an escape at the end of its line keeps them.
     *
     * @throws SettingsException when the intended value is unclear, as in {@code "a" b}
     */
    static String inLine(String key, String line) {
        String text = PropertiesFile.parsed(line).values().stream().findFirst().orElse("");
        if (DataLocations.isKey(key) && ESCAPED_END.matcher(line).matches()) {
            return oneLine(key, text.strip());
        }
        return of(key, text);
    }

    /**
     * Returns the value that a text without escapes stands for.
     *
     * @throws SettingsException when the intended value is unclear
     */
    static String of(String key, String text) {
        if (key.equals(ObjectStoreKeys.PREFIX)) {
            // An object's key may begin with a quote.
            return oneLine(key, cleaned(text));
        }
        return isPlain(key) ? plain(key, text) : text;
    }

    /**
     * Removes quotes and blanks around a value, and separators at its end.
     *
     * @param key named in the message if the value is refused
     * @throws SettingsException when the intended value is unclear
     */
    static String plain(String key, String text) {
        String value = cleaned(text);
        if (!value.isEmpty() && QUOTES.indexOf(value.charAt(0)) >= 0) {
            throw SettingsException.wrong(key, value, "a value without quotes, or in quotes as a whole");
        }
        return oneLine(key, value);
    }

    /** Like {@link #plain}, but refuses nothing. */
    public static String cleaned(String text) {
        return unquoted(EMPTY_CELLS.matcher(text.strip()).replaceFirst(""));
    }

    /** Returns the value, unless it has a control character or has swallowed the line of a secret. */
    private static String oneLine(String key, String value) {
        Secrets.keyWithin(value).ifPresent(secret -> {
            throw SettingsException.about(
                    key, "the value of " + key + " runs on into " + secret + "; give each key a line of its own");
        });
        if (CONTROL.matcher(value).find()) {
            throw SettingsException.wrong(
                    key, CONTROL.matcher(value).replaceAll("?"), "text in one line; a backslash is written twice");
        }
        return value;
    }

    /** True if quotes, blanks and separators around a value of this key are never part of the value. */
    static boolean isPlain(String key) {
        return UnknownKeys.isKnown(key) && !Secrets.has(key);
    }

    /** Removes the quotes around a whole value. */
    static String unquoted(String value) {
        Matcher quoted = IN_QUOTES.matcher(value);
        if (!quoted.matches()) {
            return value;
        }
        for (int group = 2; group <= quoted.groupCount(); group++) {
            if (quoted.group(group) != null) {
                return quoted.group(group).strip();
            }
        }
        return quoted.group(1).replace("\"\"", "\"").strip();
    }
}
