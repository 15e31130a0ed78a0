package io.ottla.storage.log.append;

import io.ottla.storage.producer.AppendOrigin;
import io.ottla.storage.producer.Verification;

/**
 * The facts that a log needs to append a batch, besides the batch itself.
 *
 * @param leaderEpoch is stamped into the batch; a replicated batch keeps its own
 * @param nowMs the time, in milliseconds since the epoch
 * @param ticket shows that the coordinator has confirmed the batch's transaction ({@link Verification.Needed})
 * @param transactionVersion the version of the transaction protocol; used only for markers
 */
public record AppendRequest(AppendOrigin origin, int leaderEpoch, long nowMs, long ticket, short transactionVersion) {
    /** An append that needs no ticket and is no marker. */
    public AppendRequest(AppendOrigin origin, int leaderEpoch, long nowMs) {
        this(origin, leaderEpoch, nowMs, Verification.NO_TICKET, (short) 0);
    }

    /** True if the log assigns the offsets. */
    boolean givesOffsets() {
        return !origin.isCopy();
    }

    /** True if the log stamps its leader epoch into the batch. */
    boolean givesEpoch() {
        return origin != AppendOrigin.REPLICATION;
    }

    /** True if the batch is new in this cluster. */
    boolean isArrival() {
        return origin != AppendOrigin.REPLICATION;
    }

    /** True if {@code message.timestamp.type} applies to the batch. */
    boolean givesTimestamps() {
        return origin == AppendOrigin.CLIENT || origin == AppendOrigin.COORDINATOR;
    }
}
