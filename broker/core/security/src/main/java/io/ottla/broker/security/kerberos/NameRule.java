package io.ottla.broker.security.kerberos;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A rule that turns a principal into a user name. The principal {@code alice/host@REALM} has the components
 * {@code alice} and {@code host}. A rule has one of two forms. All parts after {@code [...]} are optional.
 *
 * <pre>
 *   DEFAULT                                    the first component, if the realm is the default one
 *   RULE:[2:$1.$2@$0](.*@REALM)s/@.*$//g/L
 *         │ │         │        │       │ └─ L or U: lower or upper case
 *         │ │         │        │       └─ replaces all matches, not only the first
 *         │ │         │        └─ what is replaced, and by what
 *         │ │         └─ what the filled-in format must match
 *         │ └─ the format: $0 is the realm, $1 and $2 are the components
 *         └─ the number of components
 * </pre>
 */
interface NameRule {
    Pattern FORM = Pattern.compile("RULE:\\[(?<components>\\d*):(?<format>[^]]*)](\\((?<fits>[^)]*)\\))?"
            + "(s/(?<from>[^/]*)/(?<to>[^/]*)/(?<all>g?))?/?(?<letters>[LU]?)");

    /**
     * Returns the user name, or nothing if the rule does not fit.
     *
     * @param parts the realm, followed by the components
     * @throws IllegalArgumentException if the rule refers to a part or a group that does not exist
     * @throws IndexOutOfBoundsException for the same reason
     */
    Optional<String> apply(String[] parts);

    /** @throws IllegalArgumentException if the text is no rule */
    static NameRule read(String text, String defaultRealm) {
        if (text.equals("DEFAULT")) {
            return parts -> parts[0].equals(defaultRealm) ? Optional.of(parts[1]) : Optional.empty();
        }
        Matcher rule = FORM.matcher(text);
        if (!rule.matches()) {
            throw new IllegalArgumentException("no rule");
        }
        Optional<Replacement> replacement = Optional.ofNullable(rule.group("from"))
                .map(from -> new Replacement(
                        Pattern.compile(from),
                        rule.group("to"),
                        !rule.group("all").isEmpty()));
        return new Rewrite(
                Integer.parseInt(rule.group("components")),
                rule.group("format"),
                Optional.ofNullable(rule.group("fits")).map(Pattern::compile),
                replacement,
                rule.group("letters"));
    }

    /** @param to the new text, in which {@code $1} is the first group of {@code from} */
    record Replacement(Pattern from, String to, boolean replacesAll) {
        String in(String name) {
            Matcher found = from.matcher(name);
            return replacesAll ? found.replaceAll(to) : found.replaceFirst(to);
        }
    }

    /** @param letters {@code L} for lower case, {@code U} for upper case, or nothing */
    record Rewrite(
            int components, String format, Optional<Pattern> fits, Optional<Replacement> replacement, String letters)
            implements NameRule {
        @Override
        public Optional<String> apply(String[] parts) {
            if (parts.length - 1 != components) {
                return Optional.empty();
            }
            String filled = fill(parts);
            if (fits.isPresent() && !fits.get().matcher(filled).matches()) {
                return Optional.empty();
            }
            String name = replacement.isPresent() ? replacement.get().in(filled) : filled;
            return Optional.of(
                    switch (letters) {
                        case "L" -> name.toLowerCase(Locale.ENGLISH);
                        case "U" -> name.toUpperCase(Locale.ENGLISH);
                        default -> name;
                    });
        }

        private String fill(String[] parts) {
            StringBuilder filled = new StringBuilder();
            int at = 0;
            while (at < format.length()) {
                int end = at + 1;
                if (format.charAt(at) == '$') {
                    while (end < format.length() && format.charAt(end) >= '0' && format.charAt(end) <= '9') {
                        end++;
                    }
                    filled.append(parts[Integer.parseInt(format.substring(at + 1, end))]);
                } else {
                    filled.append(format.charAt(at));
                }
                at = end;
            }
            return filled.toString();
        }
    }
}
