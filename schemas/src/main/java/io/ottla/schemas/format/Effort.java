package io.ottla.schemas.format;

/** Counts the work of one request's comparisons, so that they end without a clock. Owned by that request's thread. */
public final class Effort {
    private long stepsLeft;

    public Effort(long steps) {
        stepsLeft = steps;
    }

    public static Effort ofRequest() {
        return new Effort(Limits.COMPARISON_STEPS_MAX);
    }

    /**
     * Counts steps. One step is about the comparison of two fields, or a microsecond.
     *
     * @throws TooLargeException if too few are left
     */
    public void spend(long steps) {
        stepsLeft -= steps;
        if (stepsLeft < 0) {
            throw new TooLargeException("The check of compatibility takes more than " + Limits.COMPARISON_STEPS_MAX
                    + " steps. Use a simpler schema, fewer versions, or a level that is not transitive.");
        }
    }
}
