package io.ottla.broker.data.repair;

/** Whether a replica takes part in its partition. {@link TroubleMachine} lists the transitions. Times are steady ones. */
sealed interface Presence {
    /** The reason to step aside. */
    enum Reason {
        /** The disk is full or too slow, so producers wait for this replica. */
        WRITES,
        /** This leader cannot read records that another replica may have. */
        READS,
        /** No election may count on the records that the replica is about to truncate. */
        TRUNCATION
    }

    /** Leads or follows as any replica. */
    record Serving(long sinceMs) implements Presence {}

    /** Stops fetching. A fetch after the report could bring the replica back in sync. */
    record Holding(Reason reason, long sinceMs) implements Presence {}

    /** Reports the replica in {@code LOST}, for the partition epoch in which it has last wanted to leave. */
    record Leaving(Reason reason, int offerEpoch, long sinceMs) implements Presence {}

    /** Fetches again while the report is unanswered, since producers wait for a replica that is still in sync. */
    record Overdue(Reason reason, int offerEpoch, long sinceMs) implements Presence {}

    /** Is neither in sync nor eligible. Waits for its disk, or truncates. */
    record Aside(Reason reason, long sinceMs) implements Presence {}

    /** Reports the replica in its log directory. */
    record Returning(Reason reason) implements Presence {}
}
