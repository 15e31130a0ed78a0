package io.ottla.broker.bin.answer;

import io.ottla.broker.bin.field.Kind;
import io.ottla.broker.bin.field.OpenTransaction;
import io.ottla.broker.bin.field.OpenTransaction.Ending;
import io.ottla.broker.bin.field.Origin;
import io.ottla.broker.coordinator.transaction.state.Transaction;
import io.ottla.broker.coordinator.transaction.state.TransactionState;
import io.ottla.broker.coordinator.transaction.state.TransactionVersion;
import io.ottla.storage.TopicPartition;

/**
 * Finds out from a coordinator's log how a transaction has ended, although its marker is not in the bin.
 *
 * <p>In transaction version 2, each transaction has an epoch of its own, and its end has the next. In earlier versions, the
 * transaction is the last one that named the partition before the topic was deleted.
 */
final class PastEnding {
    private final Origin origin;
    private final long deletedMs;
    private final OpenTransaction open;
    private Ending ending = Ending.UNKNOWN;

    PastEnding(Origin origin, long deletedMs, OpenTransaction open) {
        this.origin = origin;
        this.deletedMs = deletedMs;
        this.open = open;
    }

    /** Takes the next state in the log that has the transaction's producer id. */
    void see(Transaction state) {
        if (isOfTransaction(state)) {
            ending = switch (state.state()) {
                case ONGOING -> Ending.UNDECIDED;
                case PREPARE_COMMIT, COMPLETE_COMMIT -> Ending.COMMITTED;
                case PREPARE_ABORT, COMPLETE_ABORT -> Ending.ABORTED;
                default -> ending;
            };
        }
    }

    private boolean isOfTransaction(Transaction state) {
        int raisedBy = state.producerEpoch() - open.producerEpoch();
        if (TransactionVersion.hasEpochPerTransaction(state.clientVersion())) {
            return raisedBy == (state.state() == TransactionState.ONGOING ? 0 : 1);
        }
        // A timeout raises the epoch in any version.
        return origin.kind() == Kind.TOPIC
                && (raisedBy == 0 || (raisedBy == 1 && state.state() == TransactionState.PREPARE_ABORT))
                && state.startedMs() <= deletedMs
                && state.partitions().contains(new TopicPartition(origin.topic(), open.partition()));
    }

    Ending ending() {
        return ending;
    }
}
