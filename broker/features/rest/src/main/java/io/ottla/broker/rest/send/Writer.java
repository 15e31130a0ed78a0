package io.ottla.broker.rest.send;

import java.util.Optional;

/** An idempotent producer on one partition. It has one batch under way at a time. */
record Writer(long producerId, short epoch, int nextSequence) {
    static Writer first(long producerId) {
        return new Writer(producerId, (short) 0, 0);
    }

    /** Sequences begin at 0 again after the highest integer. */
    Writer after(int records) {
        return new Writer(producerId, epoch, (nextSequence + records) & Integer.MAX_VALUE);
    }

    /**
     * Gives up the batch under way. Without a new epoch, the leader might take the next batch for a repetition of that
     * one, and acknowledge it without storing it.
     *
     * @return empty if the epochs are used up
     */
    Optional<Writer> afterFailure() {
        return epoch < Short.MAX_VALUE - 1
                ? Optional.of(new Writer(producerId, (short) (epoch + 1), 0))
                : Optional.empty();
    }
}
