package io.ottla.broker.data.follow;

import java.nio.ByteBuffer;
import java.util.Optional;

/** What a follower does with its leader's response for one partition. {@link ResponseCheck} decides it. */
sealed interface Verdict {
    /**
     * Appends the intact batches of the response, if it has any, and then commits.
     *
     * @param records all records of the response, not copied
     * @param intactBytes the size of the first batches, which may be appended
     * @param flaw why the batch after them is refused; empty if no batch is refused
     * @param claim what the response says about the batch after them, which the next response must repeat
     * @param offsets the leader's, and how far the follower commits
     */
    record Append(ByteBuffer records, int intactBytes, Optional<Fault> flaw, Optional<Claim> claim, Offsets offsets)
            implements Verdict {}

    /**
     * The offsets that come with records.
     *
     * @param commitOffset the follower raises its high watermark to this offset
     * @param logStartOffset the leader's. The follower deletes the records below it when {@link LogStartChecks} has
     *     confirmed it
     */
    record Offsets(long commitOffset, long leaderHighWatermark, long logStartOffset) {}

    /** Takes nothing from the response, and asks again at once. */
    record Confirm(Claim claim) implements Verdict {}

    /** Takes nothing from the response, and asks again after a pause. */
    record Refuse(Fault fault) implements Verdict {}

    /** A change of the log, which {@link LogRepair} makes. The partition is left out of the requests meanwhile. */
    sealed interface Repair extends Verdict {}

    /** Truncates the records that the leader lacks. In the leader's log, {@code epoch} ends at {@code endOffset}. */
    record Truncate(int epoch, long endOffset) implements Repair {}

    /** Drops the log's records and continues at its end, if the leader confirms that its own log starts there. */
    record Restart() implements Repair {}

    /** Asks where the leader's log begins and ends, and then restarts or truncates this log. */
    record FindRange() implements Repair {}

    /** Continues after the records in tiered storage, since the leader no longer has them on disk. */
    record Skip() implements Repair {}

    /** Like {@link Skip}, but the leader could send the records. After a fault, the follower copies them. */
    record TrySkip() implements Repair {}
}
