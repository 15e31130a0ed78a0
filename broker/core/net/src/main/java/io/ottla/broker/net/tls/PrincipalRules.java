package io.ottla.broker.net.tls;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Makes the name of a user from the name in a client's certificate, as {@code ssl.principal.mapping.rules} says. The
 * first rule whose pattern matches the whole name counts. {@code DEFAULT} matches each name and keeps it. Immutable.
 *
 * <pre>
 *   RULE:^CN=(.*?),OU=.*$/$1/L , DEFAULT
 *        └── pattern ───┘ │  └ L or U: to lower or upper case
 *                         └ replacement
 * </pre>
 */
public final class PrincipalRules {
    private static final Pattern FORM =
            Pattern.compile("\\s*(?:(DEFAULT)|RULE:((?:\\\\.|[^\\\\/])*)/((?:\\\\.|[^\\\\/])*)/([LU]?))\\s*(?:,|$)");

    private final String text;
    private final List<Rule> rules;

    private PrincipalRules(String text, List<Rule> rules) {
        this.text = text;
        this.rules = List.copyOf(rules);
    }

    /** Reads rules that are separated by commas. Returns empty if the text has another form. */
    public static Optional<PrincipalRules> parse(String text) {
        List<Rule> rules = new ArrayList<>();
        Matcher next = FORM.matcher(text);
        int end = 0;
        while (end < text.length()) {
            if (!next.find(end) || next.start() != end) {
                return Optional.empty();
            }
            end = next.end();
            try {
                rules.add(new Rule(
                        Pattern.compile(next.group(1) == null ? next.group(2) : ".*"),
                        next.group(1) == null ? next.group(3) : "$0",
                        next.group(4) == null ? "" : next.group(4)));
            } catch (PatternSyntaxException noPattern) {
                return Optional.empty();
            }
        }
        return rules.isEmpty() ? Optional.empty() : Optional.of(new PrincipalRules(text, rules));
    }

    /**
     * The name of the user; empty if no rule matches.
     *
     * @param distinguishedName in the form of RFC 2253, such as {@code CN=app,O=example}
     */
    public Optional<String> apply(String distinguishedName) {
        for (Rule rule : rules) {
            Matcher whole = rule.pattern().matcher(distinguishedName);
            if (whole.matches()) {
                return Optional.of(rule.letters(rule.replace(whole)));
            }
        }
        return Optional.empty();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PrincipalRules rulesOfOther && text.equals(rulesOfOther.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }

    private record Rule(Pattern pattern, String replacement, String letterCase) {
        /** Inserts the groups that the replacement names. As in Kafka, other dollar signs stand for themselves. */
        private String replace(Matcher whole) {
            StringBuilder name = new StringBuilder();
            for (int at = 0; at < replacement.length(); at++) {
                char character = replacement.charAt(at);
                if (character == '\\' && at + 1 < replacement.length()) {
                    at++;
                    name.append(replacement.charAt(at));
                    continue;
                }
                int end = character == '$' ? groupEnd(at + 1, whole.groupCount()) : at + 1;
                if (character == '$' && end > at + 1) {
                    String group = whole.group(Integer.parseInt(replacement.substring(at + 1, end)));
                    name.append(group == null ? "" : group);
                    at = end - 1;
                } else {
                    name.append(character);
                }
            }
            return name.toString();
        }

        /** Reads digits from {@code start} on, as long as they are the number of a group. Returns their end. */
        private int groupEnd(int start, int groups) {
            int number = 0;
            int end = start;
            while (end < replacement.length() && Character.digit(replacement.charAt(end), 10) >= 0) {
                number = number * 10 + Character.digit(replacement.charAt(end), 10);
                if (number > groups) {
                    break;
                }
                end++;
            }
            return end;
        }

        private String letters(String name) {
            if (letterCase.isEmpty()) {
                return name;
            }
            return letterCase.equals("L") ? name.toLowerCase(Locale.ENGLISH) : name.toUpperCase(Locale.ENGLISH);
        }
    }
}
