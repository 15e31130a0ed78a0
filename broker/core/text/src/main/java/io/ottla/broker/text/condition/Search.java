package io.ottla.broker.text.condition;

import io.ottla.broker.text.ClientRegex;
import io.ottla.broker.text.condition.Where.Verdict;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Applies a condition to records, and notes the clauses that seem to be mistyped. Used by one thread. */
public final class Search {
    /** A pattern reads the clock after this many characters. */
    private static final int READS_PER_CHECK = 256;

    /** The most characters of a field in a doubt. */
    private static final int SHOWN_MAX = 40;

    /** The parts of one record. Each is asked for only if the condition needs it. */
    public interface Parts {
        /** Returns the JSON or the text of the key or the value, or "null". Empty for other bytes. */
        Optional<String> text(boolean isKey);

        /** Tells a null key or value from one with the text "null". */
        default boolean isNull(boolean isKey) {
            return false;
        }

        /** Returns the value of each header with this name, as text, or null. */
        List<String> headers(String name);
    }

    /** What one clause has met so far. */
    private static final class Tally {
        private final Where.Clause clause;
        private boolean hasField;
        private boolean hasSameType;
        private boolean hasOtherType;
        private Optional<String> ofOtherForm = Optional.empty();

        Tally(Where.Clause clause) {
            this.clause = clause;
        }
    }

    /** The patterns have used up their time. */
    private static final class OverdueException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        OverdueException() {
            super(null, null, false, false);
        }
    }

    private final Where where;
    private final LongSupplier clockNanos;
    private final IdentityHashMap<Where.Clause, Tally> tallies = new IdentityHashMap<>();
    private final List<Tally> inOrder = new ArrayList<>();
    private final Map<Where.Source, Optional<String>> texts = new EnumMap<>(Where.Source.class);
    private long patternNanosLeft;
    private long unsearched;

    /** @param patternNanosMax the time for all matching of patterns. Afterwards, a clause with a pattern fails */
    public Search(Where where, LongSupplier clockNanos, long patternNanosMax) {
        this.where = where;
        this.clockNanos = clockNanos;
        this.patternNanosLeft = patternNanosMax;
    }

    /** A search whose patterns may take any time. */
    public Search(Where where) {
        this(where, () -> 0, Long.MAX_VALUE);
    }

    public Verdict judge(Parts record) {
        texts.clear();
        return where.root().judge(clause -> judge(clause, record));
    }

    private Verdict judge(Where.Clause clause, Parts record) {
        Tally tally = tallies.get(clause);
        if (tally == null) {
            tally = new Tally(clause);
            tallies.put(clause, tally);
            inOrder.add(tally);
        }
        return judge(tally, record);
    }

    private Verdict judge(Tally tally, Parts record) {
        Where.Clause clause = tally.clause;
        Verdict[] best = {Verdict.LACKS_FIELD};
        JsonWalk.Visitor visitor = (text, isLiteral) -> {
            if (best[0] != Verdict.HOLDS) {
                best[0] = holds(tally, new Comparison.Field(text, isLiteral)) ? Verdict.HOLDS : Verdict.FAILS;
            }
        };
        boolean isKey = clause.source() == Where.Source.KEY;
        if (clause.source() == Where.Source.HEADER) {
            record.headers(clause.path().getFirst())
                    .forEach(text -> visitor.found(text == null ? "null" : text, text == null));
        } else if (clause.path().isEmpty() && record.isNull(isKey)) {
            visitor.found("null", true);
        } else {
            texts.computeIfAbsent(clause.source(), source -> record.text(isKey))
                    .ifPresent(json -> visit(json, clause, visitor));
        }
        return best[0];
    }

    /** An operand such as [1] stands for a whole list. In quotes, it may also be the text of a list's element. */
    private static void visit(String json, Where.Clause clause, JsonWalk.Visitor visitor) {
        Comparison comparison = clause.comparison();
        if (comparison.isList()) {
            JsonWalk.visitWhole(json, clause.path(), visitor);
        }
        if (!comparison.isList() || (comparison.isQuoted() && comparison.operator() == Comparison.Operator.EQUAL)) {
            JsonWalk.visit(json, clause.path(), visitor);
        }
    }

    private boolean holds(Tally tally, Comparison.Field field) {
        Comparison comparison = tally.clause.comparison();
        tally.hasField = true;
        if (!field.text().equals("null")) {
            boolean isOtherType = comparison.isOtherType(field);
            tally.hasOtherType |= isOtherType;
            tally.hasSameType |= !isOtherType;
            if (tally.ofOtherForm.isEmpty() && comparison.isOtherForm(field)) {
                tally.ofOtherForm = Optional.of(
                        field.text().substring(0, Math.min(field.text().length(), SHOWN_MAX)));
            }
        }
        boolean isTimed = comparison.pattern().isPresent();
        long startNanos = isTimed ? clockNanos.getAsLong() : 0;
        try {
            return comparison.holdsFor(field, text -> new TimedText(text, startNanos));
        } catch (OverdueException | ClientRegex.Unusable tooCostly) {
            unsearched++;
            return false;
        } finally {
            patternNanosLeft -= isTimed ? clockNanos.getAsLong() - startNanos : 0;
        }
    }

    /** The fields that none of the judged records had. A name may be misspelt. */
    public List<String> missedFields() {
        return inOrder.stream()
                .filter(tally -> !tally.hasField)
                .map(tally -> tally.clause.field())
                .distinct()
                .toList();
    }

    /** One sentence for each further reason why the matches may be fewer than the user expects. */
    public List<String> doubts() {
        List<String> doubts = new ArrayList<>();
        for (Tally tally : inOrder) {
            Comparison comparison = tally.clause.comparison();
            if (tally.hasOtherType
                    && (!tally.hasSameType || comparison.operator().isOrder())) {
                doubts.add(tally.clause.field() + " has values of another type than " + comparison.text()
                        + ", which cannot be compared with it");
            }
            tally.ofOtherForm.ifPresent(field -> doubts.add(tally.clause.field() + " is compared as text, but '" + field
                    + "' has another form than '" + comparison.text() + "', so their order may be wrong"));
        }
        if (unsearched > 0) {
            doubts.add("some fields were not searched, since the pattern takes too long; write a simpler pattern");
        }
        return doubts;
    }

    /** RE2 needs linear time, but a large pattern multiplies that. So the text ends a match that takes too long. */
    private final class TimedText implements CharSequence {
        private final CharSequence text;
        private final long startNanos;
        private int reads;

        TimedText(CharSequence text, long startNanos) {
            this.text = text;
            this.startNanos = startNanos;
        }

        @Override
        public char charAt(int index) {
            if (reads++ % READS_PER_CHECK == 0 && clockNanos.getAsLong() - startNanos >= patternNanosLeft) {
                throw new OverdueException();
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text.toString();
        }
    }
}
