package io.ottla.broker.coordinator.transaction.state;

/**
 * The levels of the feature {@code transaction.version}.
 *
 * <pre>
 *   0  coordinator records without tagged fields
 *   1  coordinator records with tagged fields
 *   2  a new epoch for each transaction, and partitions are added by writing to them (KIP-890)
 * </pre>
 */
public final class TransactionVersion {
    public static final short KEEPING_EPOCH = 0;

    public static final short EPOCH_PER_TRANSACTION = 2;

    private static final int LAST_END_TXN_THAT_KEEPS_EPOCH = 4;
    private static final int LAST_ADD_PARTITIONS_THAT_KEEPS_EPOCH = 3;

    private TransactionVersion() {}

    public static boolean hasEpochPerTransaction(short version) {
        return version >= EPOCH_PER_TRANSACTION;
    }

    /** The version in which the values of coordinator records are written at this level. */
    public static short recordVersion(short version) {
        return (short) (version >= 1 ? 1 : 0);
    }

    /** The level that a client uses if it sends this version of EndTxn. */
    public static short ofEndTxn(short apiVersion) {
        return apiVersion > LAST_END_TXN_THAT_KEEPS_EPOCH ? EPOCH_PER_TRANSACTION : KEEPING_EPOCH;
    }

    /**
     * The level that a client uses, according to the version of the AddPartitionsToTxn request for its partitions. A
     * client below level 2 sends this request itself, in version 3 or earlier. For a client at level 2, a broker sends
     * it, in version 4 or later.
     */
    public static short ofAddPartitionsToTxn(short apiVersion) {
        return apiVersion > LAST_ADD_PARTITIONS_THAT_KEEPS_EPOCH ? EPOCH_PER_TRANSACTION : KEEPING_EPOCH;
    }
}
