package io.ottla.broker.tier.restore;

/**
 * Spares the bucket the calls for content that is unchanged. It forgets now and then, since a late write or another broker
 * may have replaced the object.
 */
final class LastSaved<T> {

    static final int SKIPS_MAX = 20;

    private T content;
    private int skipsLeft;

    /** Tells if saving {@code present} may be skipped this time. */
    boolean skips(T present) {
        skipsLeft = present.equals(content) ? skipsLeft - 1 : -1;
        return skipsLeft >= 0;
    }

    void note(T saved) {
        content = saved;
        skipsLeft = SKIPS_MAX;
    }
}
