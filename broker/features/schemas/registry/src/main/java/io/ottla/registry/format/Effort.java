package io.ottla.registry.format;

/** Counts the work of one task of a request, so that it ends without a clock. Owned by that request's thread. */
public final class Effort {
    private final String refusal;
    private long stepsLeft;

    public Effort(long steps) {
        this(
                steps,
                "The check of compatibility",
                "Use a simpler schema, fewer versions, or a level that is not transitive.");
    }

    private Effort(long steps, String task, String remedy) {
        stepsLeft = steps;
        refusal = task + " takes more than " + Limits.COMPARISON_STEPS_MAX + " steps. " + remedy;
    }

    /** For the comparisons of one request. */
    public static Effort ofRequest() {
        return new Effort(Limits.COMPARISON_STEPS_MAX);
    }

    /** For the search for a schema among stored versions. */
    public static Effort ofSearch() {
        return new Effort(
                Limits.COMPARISON_STEPS_MAX,
                "The search among the subject's versions",
                "Send the request again, and the search goes on.");
    }

    /**
     * Counts steps. One step is about the comparison of two fields, or a microsecond.
     *
     * @throws TooLargeException if too few are left
     */
    public void spend(long steps) {
        stepsLeft -= steps;
        if (stepsLeft < 0) {
            throw new TooLargeException(refusal);
        }
    }
}
