package io.ottla.broker.mirror.copy;

/**
 * The start or the end of a source's log, as its last two responses have told it. No checksum covers these offsets, so
 * a higher offset counts only when the next response confirms it. For example, 5, 21 and 5 never confirm more than 5.
 * Pure.
 */
final class ToldOffset {
    private long last;
    private long confirmed;

    ToldOffset(long known) {
        this.last = known;
        this.confirmed = known;
    }

    void tell(long offset) {
        confirmed = Math.min(last, offset);
        last = offset;
    }

    /** The lower offset of the last two. */
    long confirmed() {
        return confirmed;
    }

    /** True if the last response has raised the offset. */
    boolean awaitsConfirmation() {
        return last > confirmed;
    }
}
