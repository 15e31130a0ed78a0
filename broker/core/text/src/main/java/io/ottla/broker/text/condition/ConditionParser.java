package io.ottla.broker.text.condition;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a condition.
 *
 * <pre>
 *   condition   all { ( "or" | "||" ) all }
 *   all         term { ( "and" | "&amp;&amp;" ) term }
 *   term        "(" condition ")" | field operator operand
 *   field       ( "key" | "value" ) { "." name } | "header" "." name
 * </pre>
 *
 * <p>A name or an operand is a word, or a string of JSON. An operand may also be a text in single quotes.
 */
final class ConditionParser {
    private static final int LENGTH_MAX = 1_000;
    private static final String STRING = "\"(?:[^\"\\\\]|\\\\.)*+\"";
    private static final Pattern NAME = Pattern.compile("\\.(" + STRING + "|[^\\s.\"=!<>~\\[]++)");
    private static final String FIELD =
            "(?<field>(?<part>key|value|headers?(?=\\.))(?<path>(?:" + NAME.pattern() + ")*+))";
    private static final Pattern CLAUSE =
            Pattern.compile(FIELD + "\\s*+(?<operator>[=!<>~]++)\\s*+(?<operand>" + STRING + "|'[^']*+'|[^\\s\"']++)");
    private static final Pattern AND = Pattern.compile("\\s++(?i:and|&&)(?:\\s++|(?=\\())");
    private static final Pattern OR = Pattern.compile("\\s++(?i:or|\\|\\|)(?:\\s++|(?=\\())");
    private static final Pattern JOINED_WORD = Pattern.compile("[^\"'].*[&|,;]" + FIELD + "[=!<>~].*");
    private static final Pattern OPENING = Pattern.compile("\\(\\s*+");
    private static final Pattern CLOSING = Pattern.compile("\\s*+\\)");

    private final String text;
    private int at;
    private int depth;

    private ConditionParser(String text) {
        this.text = text;
    }

    /** @throws IllegalArgumentException with a message for the user */
    static Where.Term parse(String typed) {
        if (typed.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("a condition has at most " + LENGTH_MAX + " characters");
        }
        ConditionParser parser = new ConditionParser(typed.strip());
        Where.Term condition = parser.condition();
        if (parser.at < parser.text.length()) {
            throw unreadable(parser.rest(), ": 'and' or 'or' joins two clauses, and a text with blanks needs quotes");
        }
        return condition;
    }

    private Where.Term condition() {
        Where.Term any = all();
        while (take(OR)) {
            any = new Where.Or(any, all());
        }
        return any;
    }

    private Where.Term all() {
        Where.Term all = term();
        while (take(AND)) {
            all = new Where.And(all, term());
        }
        return all;
    }

    private Where.Term term() {
        if (!take(OPENING)) {
            return clause();
        }
        depth++;
        Where.Term inner = condition();
        if (!take(CLOSING)) {
            throw unreadable(at < text.length() ? rest() : text, ": a bracket is not closed");
        }
        depth--;
        return inner;
    }

    private Where.Clause clause() {
        Matcher clause = CLAUSE.matcher(text).region(at, text.length());
        if (!clause.lookingAt()) {
            throw unreadable(rest(), causeAt(rest()));
        }
        String sign = clause.group("operator");
        Comparison.Operator operator = Comparison.Operator.of(sign).orElseThrow(() -> unreadable(sign, ""));
        String operand = withoutClosingBrackets(clause.group("operand"));
        if (JOINED_WORD.matcher(operand).matches()) {
            throw unreadable(operand, ": 'and' or 'or' joins two clauses, with blanks around it");
        }
        at = clause.start("operand") + operand.length();
        List<String> path = NAME.matcher(clause.group("path"))
                .results()
                .map(name -> JsonWalk.unquoted(name.group(1)))
                .toList();
        Where.Source source = switch (clause.group("part")) {
            case "key" -> Where.Source.KEY;
            case "value" -> Where.Source.VALUE;
            default -> Where.Source.HEADER;
        };
        return new Where.Clause(
                clause.group("field"),
                source,
                source == Where.Source.HEADER ? List.of(String.join(".", path)) : path,
                Comparison.of(operator, operand));
    }

    /** A word may have brackets of its own, as in {@code (key = f(x))}. */
    private String withoutClosingBrackets(String operand) {
        long surplus = operand.chars().filter(letter -> letter == ')').count()
                - operand.chars().filter(letter -> letter == '(').count();
        String word = operand;
        for (long left = Math.min(surplus, depth); left > 0 && word.length() > 1 && word.endsWith(")"); left--) {
            word = word.substring(0, word.length() - 1);
        }
        return word;
    }

    private boolean take(Pattern token) {
        Matcher next = token.matcher(text).region(at, text.length());
        boolean isNext = next.lookingAt();
        at = isNext ? next.end() : at;
        return isNext;
    }

    private String rest() {
        return text.substring(at).strip();
    }

    /** Names what other languages have and conditions lack. Empty for other mistakes. */
    private static String causeAt(String rest) {
        if (begins(rest, FIELD + "\\.?\\[")) {
            return ": a list takes no index, and value.items.sku tests all elements of the list items";
        }
        if (begins(rest, "(?i:not\\b|!)")) {
            return ": there is no 'not', so use the opposite operator, such as != or !~";
        }
        return begins(rest, "(key|value)\\b|headers?\\.")
                ? ""
                : ": a field begins with 'value.' or 'key.' or 'header.'";
    }

    private static boolean begins(String text, String pattern) {
        return Pattern.compile(pattern).matcher(text).lookingAt();
    }

    static IllegalArgumentException unreadable(String part, String cause) {
        return new IllegalArgumentException("the condition cannot be read at '" + part + "'" + cause
                + ". Write it like value.total > 100 and key.city = \"New York\", with one of = != < <= > >= ~ =~ !~");
    }
}
