package io.ottla.broker.data.share.flight;

/** Is offered a log's batches in order. */
public interface BatchTaker {
    /** Tells if a further batch could be of use. */
    boolean wantsMore();

    /**
     * Offers the log's next batch. The offsets between it and the one before have no records.
     *
     * @param isAborted true if the group must not see the batch's records, or it has none
     * @return true if the batch's bytes are needed
     */
    boolean offer(long baseOffset, long lastOffset, boolean isAborted);
}
