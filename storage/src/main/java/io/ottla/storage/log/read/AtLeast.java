package io.ottla.storage.log.read;

/** The result of a read whose first batch is larger than the allowed bytes. */
public enum AtLeast {
    /** The whole first batch. Without it, the reader could never get past this batch (KIP-74). */
    ONE_BATCH,
    /** No records. Used when the same fetch has already found records in another partition. */
    NOTHING
}
