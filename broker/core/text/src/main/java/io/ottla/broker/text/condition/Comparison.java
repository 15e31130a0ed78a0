package io.ottla.broker.text.condition;

import io.ottla.broker.text.ClientRegex;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Compares a field with what the user has typed: as numbers if that is a number without quotes, and otherwise as texts.
 * A field may have its number in quotes, as Protobuf's JSON has those of 64 bits.
 *
 * @param number present if the text is a number
 * @param pattern present for the operators that take a regular expression
 */
record Comparison(
        Operator operator, String text, boolean isQuoted, Optional<BigDecimal> number, Optional<ClientRegex> pattern) {
    /** The time to parse a number grows with the square of its length. */
    private static final int NUMBER_LENGTH_MAX = 200;

    private static final Pattern WITH_COMMA = Pattern.compile("[-+]?[\\d.]++,\\d[\\d.,]*+");
    private static final Pattern BEGINS_AS_NUMBER = Pattern.compile("[-+\\u2212\\u2013\\p{Sc}.]*+\\d");

    /** A date, a time of day or a version, whose order as a text is what the user means. */
    private static final Pattern WITH_GROUPS = Pattern.compile("\\d++(?:[-:/]\\w|\\.\\d++\\.\\d)");

    private static final Pattern YEAR_LAST = Pattern.compile("\\d\\d?([-/.])\\d\\d?\\1\\d{4}\\b");

    /** A text such as 007 is an id, and differs from 7. */
    private static final Pattern LEADING_ZERO = Pattern.compile("0\\d");

    enum Operator {
        EQUAL("="),
        UNEQUAL("!="),
        LESS("<"),
        AT_MOST("<="),
        GREATER(">"),
        AT_LEAST(">="),
        CONTAINS("~"),
        MATCHES("=~"),
        MATCHES_NOT("!~");

        private final String sign;

        Operator(String sign) {
            this.sign = sign;
        }

        static Optional<Operator> of(String sign) {
            String usual = sign.equals("==") ? "=" : sign;
            return Stream.of(values()).filter(each -> each.sign.equals(usual)).findFirst();
        }

        boolean isOrder() {
            return sign.startsWith("<") || sign.startsWith(">");
        }

        boolean isEquality() {
            return this == EQUAL || this == UNEQUAL;
        }
    }

    /**
     * The value of a field.
     *
     * @param isLiteral true for a value of JSON without quotes, such as 17 or true
     */
    record Field(String text, boolean isLiteral) {
        boolean isNumber() {
            return isLiteral && !text.isEmpty() && (text.charAt(0) == '-' || Character.isDigit(text.charAt(0)));
        }

        boolean isNull() {
            return isLiteral && text.equals("null");
        }

        boolean isBoolean() {
            return isLiteral && (text.equals("true") || text.equals("false"));
        }
    }

    /**
     * @param operand a word, a string of JSON with its quotes, or a text in single quotes
     * @throws IllegalArgumentException if the operand is likely to be misread
     */
    static Comparison of(Operator operator, String operand) {
        boolean isQuoted = operand.startsWith("'") || operand.startsWith("\"");
        String inner = isQuoted ? operand.substring(1, operand.length() - 1) : operand;
        if (!isQuoted && "\u201c\u201e\u2018\u201a`".indexOf(operand.charAt(0)) >= 0) {
            throw ConditionParser.unreadable(operand, ": a text has straight quotes, \" or '");
        }
        if (operator == Operator.MATCHES || operator == Operator.MATCHES_NOT) {
            return new Comparison(operator, inner, isQuoted, Optional.empty(), Optional.of(patternOf(inner, isQuoted)));
        }
        String text = operand.startsWith("\"") ? JsonWalk.unquoted(operand) : inner;
        Optional<BigDecimal> number = numberIn(text.replaceAll("(?<=\\d)_(?=\\d)", ""));
        if (operator.isOrder() && YEAR_LAST.matcher(text).lookingAt()) {
            throw ConditionParser.unreadable(
                    operand, ": dates are compared as texts, so they need the year first, as in 2030-01-31");
        }
        if (operator.isOrder() && !isQuoted && number.isEmpty()) {
            refuseMistypedNumber(operand);
        }
        return new Comparison(operator, text, isQuoted, number, Optional.empty());
    }

    /** A backslash belongs to the pattern, also in double quotes. */
    private static ClientRegex patternOf(String regex, boolean isQuoted) {
        if (!isQuoted && regex.matches("/.+/[a-z]?")) {
            throw ConditionParser.unreadable(regex, ": a pattern stands in quotes, and not between slashes");
        }
        try {
            return ClientRegex.of(regex);
        } catch (ClientRegex.Unusable wrong) {
            throw ConditionParser.unreadable(regex, ": this is no pattern of RE2 (" + wrong.getMessage() + ")");
        }
    }

    private static void refuseMistypedNumber(String operand) {
        if (WITH_COMMA.matcher(operand).matches()) {
            throw ConditionParser.unreadable(
                    operand, ": a number has a decimal point and no comma, as in 99.5, and a text has quotes");
        }
        if (BEGINS_AS_NUMBER.matcher(operand).lookingAt()
                && !WITH_GROUPS.matcher(operand).lookingAt()) {
            throw ConditionParser.unreadable(
                    operand, ": a number has only digits and no unit, as in 1000 or -0.5, and a text has quotes");
        }
    }

    /**
     * @param meter wraps the text that a pattern reads
     * @throws ClientRegex.Unusable if the pattern needs more stack than the thread has
     */
    boolean holdsFor(Field field, UnaryOperator<CharSequence> meter) throws ClientRegex.Unusable {
        return switch (operator) {
            case EQUAL -> isEqualTo(field);
            case UNEQUAL -> !isEqualTo(field);
            case LESS -> hasOrder(field, order -> order < 0);
            case AT_MOST -> hasOrder(field, order -> order <= 0);
            case GREATER -> hasOrder(field, order -> order > 0);
            case AT_LEAST -> hasOrder(field, order -> order >= 0);
            case CONTAINS -> !field.isNull() && field.text().contains(text);
            case MATCHES -> !field.isNull() && pattern.orElseThrow().isFoundIn(meter.apply(field.text()));
            case MATCHES_NOT -> field.isNull() || !pattern.orElseThrow().isFoundIn(meter.apply(field.text()));
        };
    }

    /** Tells if the field has another type than the operand, as the number 1000 and the text {@code 1k} have. */
    boolean isOtherType(Field field) {
        if (!(operator.isOrder() || operator.isEquality()) || isLiteral("null")) {
            return false;
        }
        if (field.isBoolean()) {
            return !isLiteral("true") && !isLiteral("false");
        }
        if (field.isNumber()) {
            return number.isEmpty();
        }
        return operator.isOrder()
                && number.isPresent()
                && !isQuoted
                && numberIn(field.text()).isEmpty();
    }

    /**
     * Tells if the order as texts is misleading, since the two first differ in a separator or in numbers of different
     * lengths. Examples are 9:30 and 10:15, or a blank and a T before the time of day.
     */
    boolean isOtherForm(Field field) {
        if (!operator.isOrder()
                || field.isLiteral()
                || !WITH_GROUPS.matcher(text).lookingAt()) {
            return false;
        }
        String own = field.text();
        int common = Math.min(own.length(), text.length());
        int at = 0;
        while (at < common && own.charAt(at) == text.charAt(at)) {
            at++;
        }
        int digits = digitsAt(text, at);
        return at < common && (digits == 0 || digits != digitsAt(own, at));
    }

    private static int digitsAt(String text, int from) {
        int end = from;
        while (end < text.length() && Character.isDigit(text.charAt(end))) {
            end++;
        }
        return end - from;
    }

    /** True for an operand such as [1] or [], which stands for a whole list, and not for an element. */
    boolean isList() {
        return operator.isEquality() && text.startsWith("[") && text.endsWith("]");
    }

    /** Python and SQL write True, NULL and None. */
    private boolean isLiteral(String literal) {
        return isQuoted
                ? text.equals(literal)
                : text.equalsIgnoreCase(literal) || (literal.equals("null") && text.equals("None"));
    }

    private boolean isEqualTo(Field field) {
        if (field.isNull()) {
            return !isQuoted && isLiteral("null");
        }
        String own = field.text();
        return own.equals(text)
                || ((own.equals("true") || own.equals("false") || own.equals("null")) && isLiteral(own))
                || (number.isPresent() && !isQuoted && hasOrder(field, order -> order == 0) && !isId(field));
    }

    private boolean isId(Field field) {
        return !field.isNumber()
                && (LEADING_ZERO.matcher(text).lookingAt()
                        || LEADING_ZERO.matcher(field.text()).lookingAt());
    }

    /** Null is neither before nor after a text, and only a number has an order with a number. */
    private boolean hasOrder(Field field, IntPredicate wanted) {
        if (field.isNumber() || (number.isPresent() && !isQuoted)) {
            Optional<BigDecimal> own = numberIn(field.text());
            return own.isPresent()
                    && number.isPresent()
                    && wanted.test(own.get().compareTo(number.get()));
        }
        return field.text().equals("null") == text.equals("null")
                && wanted.test(field.text().compareTo(text));
    }

    private static Optional<BigDecimal> numberIn(String text) {
        if (text.isEmpty() || text.length() > NUMBER_LENGTH_MAX || "-+.0123456789".indexOf(text.charAt(0)) < 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(new BigDecimal(text));
        } catch (NumberFormatException noNumber) {
            return Optional.empty();
        }
    }
}
