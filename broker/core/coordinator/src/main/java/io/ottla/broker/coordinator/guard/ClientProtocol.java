package io.ottla.broker.coordinator.guard;

/**
 * The way in which a client takes part in transactions. It follows from the version of the client's Produce or
 * TxnOffsetCommit request.
 */
public enum ClientProtocol {
    /** The client adds a partition to its transaction before the first write. */
    OLD,
    /** Like {@link #OLD}, but the client also understands the error {@code TRANSACTION_ABORTABLE}. */
    KNOWS_ABORTABLE,
    /**
     * The first write to a partition adds the partition to the transaction. The producer gets a new epoch for each
     * transaction.
     */
    ADDS_IMPLICITLY;

    private static final int FIRST_PRODUCE_THAT_KNOWS_ABORTABLE = 11;
    private static final int FIRST_PRODUCE_THAT_ADDS = 12;
    private static final int FIRST_COMMIT_THAT_KNOWS_ABORTABLE = 4;
    private static final int FIRST_COMMIT_THAT_ADDS = 5;

    public static ClientProtocol ofProduce(int version) {
        return of(version, FIRST_PRODUCE_THAT_KNOWS_ABORTABLE, FIRST_PRODUCE_THAT_ADDS);
    }

    public static ClientProtocol ofTxnOffsetCommit(int version) {
        return of(version, FIRST_COMMIT_THAT_KNOWS_ABORTABLE, FIRST_COMMIT_THAT_ADDS);
    }

    private static ClientProtocol of(int version, int firstThatKnowsAbortable, int firstThatAdds) {
        if (version >= firstThatAdds) {
            return ADDS_IMPLICITLY;
        }
        return version >= firstThatKnowsAbortable ? KNOWS_ABORTABLE : OLD;
    }

    boolean addsImplicitly() {
        return this == ADDS_IMPLICITLY;
    }
}
