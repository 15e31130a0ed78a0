package io.ottla.broker.provision.format;

import io.ottla.broker.text.ByteSize;
import io.ottla.broker.text.LogText;
import io.ottla.broker.text.Times;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Turns a time or a size in a setting into the number that the protocol takes, such as 7d into 604800000. */
public final class SettingUnits {
    /** The broker judges a plain number, and an empty value. */
    private static final Pattern WITHOUT_UNIT = Pattern.compile("\\s*([-+]?\\d+)?\\s*");

    /** Many settings may be 0, unlike the durations and sizes of options. */
    private static final Pattern ZERO = Pattern.compile("(?i)0 ?(ms|[smhdw]|([kmgt]i?)?b)");

    private static final Pattern RETENTION = Pattern.compile("(log\\.)?retention\\.(ms|bytes)");
    private static final Set<String> NO_LIMIT = Set.of("forever", "unlimited", "infinite");

    private SettingUnits() {}

    /**
     * Returns the value without a unit. Only keys that end in {@code .ms} or {@code .bytes} take units.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public static String plain(String key, String value) {
        boolean isTime = key.endsWith(".ms");
        if ((!isTime && !key.endsWith(".bytes")) || WITHOUT_UNIT.matcher(value).matches()) {
            return value;
        }
        String typed = value.strip();
        if (RETENTION.matcher(key).matches() && NO_LIMIT.contains(typed.toLowerCase(Locale.ROOT))) {
            return "-1";
        }
        try {
            return ZERO.matcher(typed).matches()
                    ? "0"
                    : Long.toString(isTime ? Times.durationMs(typed) : ByteSize.parse(typed));
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(key + ": " + LogText.printable(wrong.getMessage()), wrong);
        }
    }

    /** Like {@link #plain}, but leaves a wrong value for the broker to refuse, so that it does not stop a node's start. */
    static String plainIfValid(String key, String value) {
        try {
            return plain(key, value);
        } catch (IllegalArgumentException wrong) {
            return value;
        }
    }
}
