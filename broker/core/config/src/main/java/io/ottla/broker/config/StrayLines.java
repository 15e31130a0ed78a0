package io.ottla.broker.config;

import java.util.regex.Pattern;

/**
 * Finds the lines of a file that are no settings. Such a line may be a secret that has slipped onto a line of its own,
 * or has lost the sign before it. So messages name it by its number, and not as an unknown key.
 *
 * <p>An instance sees the lines of one file, in order.
 */
final class StrayLines {
    private static final String STAND_IN = "[line ";

    /** The names of settings have dots, or are variables. Keys of plug-ins do too. */
    private static final Pattern SETTING = Pattern.compile("(?:[\\w-]+(?:\\.[\\w-]+)+|(?i:KAFKA_)\\w+)[\\s=:].*");

    private static final Pattern WORD_WITH_VALUE = Pattern.compile("[a-z_]+\\s*=[^=].*");

    private enum Before {
        OTHER,
        SECRET,
        /** The key of a secret without a value. */
        MISSING_SECRET
    }

    private Before before = Before.OTHER;

    /** The key that takes the place of a stray line. */
    static String standIn(int lineNumber) {
        return STAND_IN + lineNumber + "]";
    }

    static boolean isStandIn(String key) {
        return key.startsWith(STAND_IN);
    }

    /** Takes the next line, with the key and the value that it has by the rules of properties files. */
    boolean isStray(String line, String key, String value) {
        boolean isSecret = Secrets.mayHave(key);
        boolean hasValue = !value.replace("=", "").isBlank();
        boolean isKnown = UnknownKeys.isKnown(key) || key.equals(KafkaVariables.CLUSTER_ID);
        if (isKnown || (SETTING.matcher(line).matches() && (hasValue || !mayEndInSecret(key)))) {
            before = isSecret ? (hasValue ? Before.SECRET : Before.MISSING_SECRET) : Before.OTHER;
            return false;
        }
        return switch (before) {
            case OTHER -> !hasValue || (isSecret && !key.matches("[\\w.-]+"));
            case SECRET -> !WORD_WITH_VALUE.matcher(line).matches();
            case MISSING_SECRET -> true;
        };
    }

    /** True for a name that goes on after the key of a secret, as in {@code ssl.key.passwordAbc}. */
    private static boolean mayEndInSecret(String name) {
        String key = KafkaVariables.has(name) ? KafkaVariables.keyOf(name) : name;
        for (int end = 1; end < key.length(); end++) {
            if (Secrets.has(key.substring(0, end))) {
                return !UnknownKeys.isKnown(key) && !key.endsWith(".file");
            }
        }
        return false;
    }
}
