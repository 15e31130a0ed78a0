package io.ottla.broker.node.simulation;

import java.util.Locale;

/** A limit of the product that lets a check pass. Each has a row under "Known limits" in docs/guarantees.md. */
enum Excuse {
    /** Power failures have taken all copies of a batch that no replica had flushed. */
    NEVER_FLUSHED,

    /** Damage to files has taken a batch out of the last log that had it. */
    LAST_COPY_DAMAGED,

    /** The operator has forced an election without the replicas that have a batch. */
    FORCED_ELECTION,

    /** An election that cannot compare logs has lost a batch that a fault took from the new or the last leader. */
    BLIND_ELECTION,

    /** A transaction has lost one of its own batches, markers or states. */
    TORN_TRANSACTION,

    /** A leader has a hole in records that were never committed, but the other replicas cannot prove that. */
    UNPROVEN_HOLE,

    /** A backup could not ask all brokers, and has believed a deposed leader. */
    BACKUP_OF_DEPOSED_LEADER,

    /** A backup was too slow for a tombstone, and has warned of that. */
    SLOW_BACKUP,

    /** A node has stopped, since most controllers have forgotten an election that it knows of. */
    LOST_CONTROLLERS,
    /** No replica has the records in a hole, so the operator must give them up. */
    OPERATOR_GIVES_UP;

    /** The name in the manual. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
