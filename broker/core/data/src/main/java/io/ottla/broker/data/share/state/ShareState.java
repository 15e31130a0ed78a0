package io.ottla.broker.data.share.state;

import java.util.List;

/**
 * The stored state of a share partition.
 *
 * @param stateEpoch rises each time the state is initialized; each write must bear it
 * @param startOffset all records below it are done; {@link ShareStates#UNKNOWN} if the leader has yet to choose it
 * @param batches sorted, without overlaps, and none below the start offset. Records in no batch were never delivered
 * @param logEpoch the offsets are those of the log in this leader epoch; {@link ShareStates#UNKNOWN} if an administrator or
 *     Kafka has changed the state last
 */
public record ShareState(int stateEpoch, long startOffset, List<StateBatch> batches, int logEpoch) {
    public ShareState(int stateEpoch, long startOffset, List<StateBatch> batches) {
        this(stateEpoch, startOffset, batches, ShareStates.UNKNOWN);
    }

    /** The offset after the last record that the state knows. */
    public long endOffset() {
        return batches.isEmpty() ? startOffset : batches.getLast().lastOffset() + 1;
    }
}
