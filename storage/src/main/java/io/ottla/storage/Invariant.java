package io.ottla.storage;

/**
 * Checks for bugs in Ottla itself, also in production. Used where a silent error would cost data. A check that passes
 * costs one comparison and allocates nothing.
 */
public final class Invariant {
    private Invariant() {}

    /**
     * Throws unless {@code holds} is true.
     *
     * @param rule the condition in words
     * @throws BrokenInvariantException with the rule in its message
     */
    public static void check(boolean holds, String rule) {
        if (!holds) {
            throw new BrokenInvariantException(rule);
        }
    }

    /** Throws unless {@code holds} is true. The message also contains the thing that breaks the rule. */
    public static void check(boolean holds, String rule, Object found) {
        if (!holds) {
            throw new BrokenInvariantException(rule + " (found " + found + ")");
        }
    }

    /** Throws unless {@code holds} is true. The message also contains the two numbers that the rule compares. */
    public static void check(boolean holds, String rule, long found, long compared) {
        if (!holds) {
            throw new BrokenInvariantException(rule + " (found " + found + ", compared with " + compared + ")");
        }
    }
}
