package io.ottla.broker.coordinator.orphan;

/** The answer to a {@link Question}. If brokers differ, the one that is listed first here counts. */
public enum Verdict {
    /** A coordinator has the transaction, and will decide on it. */
    CLAIMED(0),
    /** The question cannot be answered now. */
    UNSURE(1),
    /** The producer's coordinator owes the partition no marker. It may just have written one. */
    DISOWNED(2),
    /** The transaction has committed. */
    COMMIT(3),
    /** The coordinator knows of no commit, and the producer is fenced. */
    ABORT(4),
    /** No coordinator knows the producer, so it cannot commit. */
    UNKNOWN(5);

    /** The verdict's number between brokers. */
    final byte id;

    Verdict(int id) {
        this.id = (byte) id;
    }

    static Verdict of(byte id) {
        for (Verdict verdict : values()) {
            if (verdict.id == id) {
                return verdict;
            }
        }
        return UNSURE;
    }

    Verdict and(Verdict other) {
        return compareTo(other) <= 0 ? this : other;
    }
}
