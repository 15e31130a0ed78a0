package io.ottla.controller.configdef;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the limits on the connections of single addresses, such as {@code 10.0.0.7:100, [::1]:5}. */
public final class AddressLimits {
    public static final String KEY = "max.connections.per.ip.overrides";

    /** Describes the valid values, for error messages. */
    public static final String ALLOWED = "a list of address:limit, with limits up to " + Integer.MAX_VALUE;

    /** An address, with or without brackets, and its limit. */
    private static final Pattern ENTRY = Pattern.compile("\\[?([0-9a-zA-Z\\-%._:]*)]?\\s*:\\s*([0-9]+)");

    private AddressLimits() {}

    /** Returns the limit of each address; empty if the text is malformed. */
    public static Optional<Map<String, Integer>> parse(String text) {
        Map<String, Integer> limits = new HashMap<>();
        for (String entry : text.isBlank() ? new String[0] : text.trim().split("\\s*,\\s*")) {
            Matcher matcher = ENTRY.matcher(entry);
            if (!matcher.matches()) {
                return Optional.empty();
            }
            try {
                limits.put(matcher.group(1), Integer.parseInt(matcher.group(2)));
            } catch (NumberFormatException tooLarge) {
                return Optional.empty();
            }
        }
        return Optional.of(Map.copyOf(limits));
    }
}
