package io.ottla.broker.data.repair;

/** The end of one attempt at a segment. */
sealed interface RepairOutcome {
    /** The segment is swapped in, or the repair has taken another step that stays. */
    record Advanced() implements RepairOutcome {}

    /** No running replica has delivered this offset. */
    record NoSource(long offset) implements RepairOutcome {}

    /** The disk's budget has not admitted the attempt. */
    record NoRoom() implements RepairOutcome {}

    /** Only tiered storage has the producers' state, so the log must begin again there. */
    record NoProducers(long localStartOffset, int leaderEpoch) implements RepairOutcome {}

    /** The log has changed, or the disk has refused. */
    record Interrupted() implements RepairOutcome {}
}
