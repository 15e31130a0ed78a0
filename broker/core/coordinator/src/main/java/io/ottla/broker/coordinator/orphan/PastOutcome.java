package io.ottla.broker.coordinator.orphan;

import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import io.ottla.broker.coordinator.transaction.state.TransactionVersion;

/**
 * Finds out from a coordinator's log if an orphan has committed. Only transaction version 2 allows that: each
 * transaction has an epoch of its own, and its commit has the next.
 *
 * <p>A coordinator that has lost records gives out epochs a second time. So a commit counts only if it names the
 * orphan's partition, or if the producer had the epoch before the orphan's last batch.
 */
final class PastOutcome {

    private final Question orphan;
    private boolean isEpochCommitted;
    private boolean namesPartition;
    private long epochSinceMs = Long.MAX_VALUE;

    PastOutcome(Question orphan) {
        this.orphan = orphan;
    }

    /** Takes the next state in the log that has the orphan's producer id. */
    void see(Transaction state) {
        if (state.producerEpoch() == orphan.producer().epoch()) {
            epochSinceMs = Math.min(epochSinceMs, state.updatedMs());
        } else if (state.producerEpoch() == orphan.producer().epoch() + 1 && isCommitThatRaisedEpoch(state)) {
            isEpochCommitted = true;
            namesPartition |= state.partitions().contains(orphan.partition());
            epochSinceMs = Math.min(epochSinceMs, state.startedMs());
        }
    }

    private static boolean isCommitThatRaisedEpoch(Transaction state) {
        return TransactionVersion.hasEpochPerTransaction(state.clientVersion())
                && (state.state() == TransactionState.PREPARE_COMMIT
                        || state.state() == TransactionState.COMPLETE_COMMIT);
    }

    Verdict verdict() {
        boolean isSameTransaction = namesPartition || epochSinceMs <= orphan.lastTimestampMs();
        return isEpochCommitted && isSameTransaction ? Verdict.COMMIT : Verdict.ABORT;
    }
}
