package io.ottla.condition;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * Compares a field with what the user has typed: as numbers if that is a number without quotes, and otherwise as texts.
 * A field may have its number in quotes, as Protobuf's JSON has those of 64 bits.
 *
 * @param number empty to compare texts
 */
record Comparison(Operator operator, String text, Optional<BigDecimal> number) {
    /** The time to parse a number grows with the square of its length. */
    private static final int NUMBER_LENGTH_MAX = 200;

    enum Operator {
        EQUAL("="),
        UNEQUAL("!="),
        LESS("<"),
        AT_MOST("<="),
        GREATER(">"),
        AT_LEAST(">="),
        CONTAINS("~");

        private final String sign;

        Operator(String sign) {
            this.sign = sign;
        }

        static Optional<Operator> of(String sign) {
            String usual = sign.equals("==") ? "=" : sign;
            return Stream.of(values()).filter(each -> each.sign.equals(usual)).findFirst();
        }
    }

    /** @param operand a word, a string of JSON with its quotes, or a text in single quotes */
    static Comparison of(Operator operator, String operand) {
        String text = operand.startsWith("'") ? operand.substring(1, operand.length() - 1) : JsonWalk.unquoted(operand);
        return new Comparison(operator, text, numberIn(operand));
    }

    boolean holdsFor(String field) {
        return switch (operator) {
            case EQUAL -> hasOrder(field, order -> order == 0);
            case UNEQUAL -> !hasOrder(field, order -> order == 0);
            case LESS -> hasOrder(field, order -> order < 0);
            case AT_MOST -> hasOrder(field, order -> order <= 0);
            case GREATER -> hasOrder(field, order -> order > 0);
            case AT_LEAST -> hasOrder(field, order -> order >= 0);
            case CONTAINS -> field.contains(text);
        };
    }

    /** Null is neither before nor after a text, and only a number has an order with a number. */
    private boolean hasOrder(String field, IntPredicate wanted) {
        if (number.isEmpty()) {
            return field.equals("null") == text.equals("null") && wanted.test(field.compareTo(text));
        }
        Optional<BigDecimal> own = numberIn(field);
        return own.isPresent() && wanted.test(own.get().compareTo(number.get()));
    }

    private static Optional<BigDecimal> numberIn(String text) {
        if (text.isEmpty() || text.length() > NUMBER_LENGTH_MAX || "-0123456789".indexOf(text.charAt(0)) < 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(new BigDecimal(text));
        } catch (NumberFormatException noNumber) {
            return Optional.empty();
        }
    }
}
