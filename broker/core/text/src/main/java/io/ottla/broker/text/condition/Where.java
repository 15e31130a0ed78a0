package io.ottla.broker.text.condition;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * A condition on the fields of a record, such as {@code value.total > 100 and key.region = "north"}. Immutable. {@link
 * ConditionParser} has the grammar, and a {@link Search} applies the condition to records.
 */
public final class Where {
    /** The outcomes for a record, from the worst to the best. */
    public enum Verdict {
        LACKS_FIELD,
        FAILS,
        HOLDS
    }

    /** The part of a record that a clause tests. */
    enum Source {
        KEY,
        VALUE,
        HEADER
    }

    /** A condition, or a part of it. */
    sealed interface Term {
        Verdict judge(Function<Clause, Verdict> clauses);
    }

    /**
     * @param field as the user has typed it, such as {@code value.customer.id}
     * @param path the names that lead to a field of JSON, or the name of a header
     */
    record Clause(String field, Source source, List<String> path, Comparison comparison) implements Term {
        @Override
        public Verdict judge(Function<Clause, Verdict> clauses) {
            return clauses.apply(this);
        }
    }

    record And(Term left, Term right) implements Term {
        @Override
        public Verdict judge(Function<Clause, Verdict> clauses) {
            Verdict first = left.judge(clauses);
            Verdict second = right.judge(clauses);
            return first.compareTo(second) < 0 ? first : second;
        }
    }

    record Or(Term left, Term right) implements Term {
        @Override
        public Verdict judge(Function<Clause, Verdict> clauses) {
            Verdict first = left.judge(clauses);
            Verdict second = right.judge(clauses);
            return first.compareTo(second) > 0 ? first : second;
        }
    }

    private final Term root;

    private Where(Term root) {
        this.root = root;
    }

    /**
     * Empty for a blank text.
     *
     * @throws IllegalArgumentException with a message for the user, if the text is no condition
     */
    public static Optional<Where> parse(String typed) {
        return parseAll(List.of(typed));
    }

    /** Like {@link #parse}, for conditions that must all hold. */
    public static Optional<Where> parseAll(List<String> typed) {
        return typed.stream()
                .filter(text -> !text.isBlank())
                .map(ConditionParser::parse)
                .reduce(And::new)
                .map(Where::new);
    }

    Term root() {
        return root;
    }
}
