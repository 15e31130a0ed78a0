package io.ottla.registry.format;

/**
 * One reason why a reader does not fit a writer. The texts speak of "the new schema" and "the earlier schema".
 *
 * @param place the field or type, as its author names it: {@code Order.items.price}
 * @param problem a clause without a full stop: "the new schema adds it without a default"
 * @param remedy a sentence about a change to the new schema that would be compatible: "Give it a default."
 */
public record Incompatibility(String place, String problem, String remedy, Harm harm) {
    /** What happens to the reader. */
    public enum Harm {
        /** It cannot read a record, or a part of it. */
        FAILS,
        /** It reads another value than the one that was written. */
        MISREADS
    }

    public Incompatibility(String place, String problem, String remedy) {
        this(place, problem, remedy, Harm.FAILS);
    }

    public boolean isMisreading() {
        return harm == Harm.MISREADS;
    }
}
