package io.ottla.broker.data.follow;

/** A follower's next step with a partition, after its leader's answer. {@link AnswerTable} chooses it. */
sealed interface Step {
    /** Appends the answer's records, if it has any, and takes over its high watermark and log start. */
    record Append() implements Step {}

    /** Leaves the partition out of the requests for the fault's pause. */
    record Wait(Fault fault) implements Step {}

    /** A change of the log, which {@link LogRepair} makes. The partition is left out of the requests meanwhile. */
    sealed interface Repair extends Step {}

    /** Cuts off the records that the leader lacks. In its log, {@code epoch} ends at {@code endOffset}. */
    record Cut(int epoch, long endOffset) implements Repair {}

    /** Drops the log's records, and continues at its end. */
    record Restart() implements Repair {}

    /** Asks where the leader's log begins and ends, and then restarts or cuts this log. */
    record FindRange() implements Repair {}

    /** Continues after the records in tiered storage, since the leader no longer has them on disk. */
    record Skip() implements Repair {}

    /** Like {@link Skip}, but the leader could send the records. After a fault, the follower copies them. */
    record TrySkip() implements Repair {}
}
