package io.ottla.condition;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A condition on the fields of a record, such as {@code value.total > 100 and key.region = "north"}. Immutable.
 *
 * <pre>
 *   condition   clause { ( "and" | "AND" | "&amp;&amp;" ) clause }
 *   clause      ( "key" | "value" ) { "." name } operator operand
 * </pre>
 *
 * <p>A name or an operand is a word, or a string of JSON. An operand may also be a text in single quotes.
 */
public final class Where {
    private static final int LENGTH_MAX = 1_000;
    private static final String STRING = "\"(?:[^\"\\\\]|\\\\.)*+\"";
    private static final Pattern NAME = Pattern.compile("\\.(" + STRING + "|[^\\s.\"=!<>~\\[]++)");
    private static final String FIELD = "(?<part>key|value)(?<path>(?:" + NAME.pattern() + ")*+)";
    private static final String TEST =
            FIELD + "\\s*+(?<operator>[=!<>~]++)\\s*+(?<operand>" + STRING + "|'[^']*+'|[^\\s\"']++)";
    private static final Pattern CLAUSE = Pattern.compile(TEST + "(?:\\s++(?i:and|&&)\\s++|$)");
    private static final Pattern NUMBER_WITH_COMMA = Pattern.compile("-?[\\d.]++,\\d[\\d.,]*+");

    /** The outcomes for a record, from the worst to the best. */
    public enum Verdict {
        LACKS_FIELD,
        FAILS,
        HOLDS
    }

    private record Clause(boolean isOfKey, List<String> path, Comparison comparison) {
        Verdict judge(String json) {
            Verdict[] best = {Verdict.LACKS_FIELD};
            JsonWalk.visit(json, path, field -> {
                if (best[0] != Verdict.HOLDS) {
                    best[0] = comparison.holdsFor(field) ? Verdict.HOLDS : Verdict.FAILS;
                }
            });
            return best[0];
        }
    }

    private final List<Clause> clauses;
    private final boolean readsKey;
    private final boolean readsValue;

    private Where(List<Clause> clauses) {
        this.clauses = clauses;
        this.readsKey = clauses.stream().anyMatch(Clause::isOfKey);
        this.readsValue = !clauses.stream().allMatch(Clause::isOfKey);
    }

    /**
     * Empty for a blank text.
     *
     * @throws IllegalArgumentException with a message for the user, if the text is no condition
     */
    public static Optional<Where> parse(String typed) {
        if (typed.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("a condition has at most " + LENGTH_MAX + " characters");
        }
        List<Clause> clauses = new ArrayList<>();
        String rest = typed.strip();
        while (!rest.isEmpty()) {
            Matcher clause = CLAUSE.matcher(rest);
            if (!clause.lookingAt()) {
                throw unreadable(rest, causeAt(rest));
            }
            clauses.add(clauseOf(clause));
            rest = rest.substring(clause.end());
        }
        return clauses.isEmpty() ? Optional.empty() : Optional.of(new Where(clauses));
    }

    private static Clause clauseOf(Matcher clause) {
        String sign = clause.group("operator");
        Comparison.Operator operator = Comparison.Operator.of(sign).orElseThrow(() -> unreadable(sign, ""));
        String operand = clause.group("operand");
        if (sign.matches("[<>]=?") && NUMBER_WITH_COMMA.matcher(operand).matches()) {
            throw unreadable(operand, ": a number has a decimal point and no comma, as in 99.5, and a text has quotes");
        }
        List<String> path = NAME.matcher(clause.group("path"))
                .results()
                .map(name -> JsonWalk.unquoted(name.group(1)))
                .toList();
        return new Clause(clause.group("part").equals("key"), path, Comparison.of(operator, operand));
    }

    /** Names what other languages have and conditions lack. Empty for other mistakes. */
    private static String causeAt(String rest) {
        if (begins(rest, TEST + "\\s*+(?i:or\\b|\\|\\|)")) {
            return ": there is no 'or', so search once for each alternative";
        }
        if (begins(rest, FIELD + "\\.?\\[")) {
            return ": a list takes no index, and value.items.sku tests all elements of the list items";
        }
        if (begins(rest, "headers?\\b")) {
            return ": a condition cannot test headers, but a search for a text finds their values";
        }
        return begins(rest, "(key|value)\\b") ? "" : ": a field begins with 'value.' or 'key.'";
    }

    private static boolean begins(String text, String pattern) {
        return Pattern.compile(pattern).matcher(text).lookingAt();
    }

    private static IllegalArgumentException unreadable(String part, String cause) {
        return new IllegalArgumentException("the condition cannot be read at '" + part + "'" + cause
                + ". Write it like value.total > 100 and key.city = \"New York\", with one of = != < <= > >= ~");
    }

    /** Tells if a clause is about the key, or else about the value. */
    public boolean reads(boolean isKey) {
        return isKey ? readsKey : readsValue;
    }

    /** Returns the worst verdict of the clauses. A part is empty if it is not read, or cannot be. */
    public Verdict judge(Optional<String> key, Optional<String> value) {
        Verdict worst = Verdict.HOLDS;
        for (Clause clause : clauses) {
            Optional<String> json = clause.isOfKey() ? key : value;
            Verdict verdict = json.isPresent() ? clause.judge(json.get()) : Verdict.LACKS_FIELD;
            worst = verdict.compareTo(worst) < 0 ? verdict : worst;
        }
        return worst;
    }
}
