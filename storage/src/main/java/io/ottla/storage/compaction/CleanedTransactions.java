package io.ottla.storage.compaction;

import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.wire.batch.ControlType;
import io.ottla.wire.batch.RecordBatch;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;

/**
 * Decides which markers and aborted records a compaction can remove. Records of an aborted transaction can go at once.
 * A transaction's marker can go only after earlier compactions have removed all other batches of the transaction. Owned
 * by a {@link Compaction}, which passes all batches in the order of the log.
 */
final class CleanedTransactions {
    /** Aborted transactions whose first record is still to come, by first offset. */
    private final Queue<AbortedTransaction> upcoming =
            new PriorityQueue<>(Comparator.comparingLong(AbortedTransaction::firstOffset)
                    .thenComparingLong(AbortedTransaction::lastOffset));
    /** Aborted transactions that have begun, by producer id. Their markers are still to come. */
    private final Map<Long, Aborted> aborted = new HashMap<>();
    /** Producers with records in a committed transaction. The transaction's marker is still to come. */
    private final Set<Long> committed = new HashSet<>();

    /** The end of the last damaged segment; 0 in a sound log. */
    private final long damagedEndOffset;

    CleanedTransactions(long damagedEndOffset) {
        this.damagedEndOffset = damagedEndOffset;
    }

    private static final class Aborted {
        final AbortedTransaction transaction;
        boolean hasRecords;

        Aborted(AbortedTransaction transaction) {
            this.transaction = transaction;
        }

        /** True if the marker has passed unseen, in damage below the log's start. */
        boolean endsBefore(long offset) {
            return transaction.lastOffset() < offset;
        }
    }

    /**
     * The verdict on a marker.
     *
     * @param mayGo whether the marker can be removed
     * @param stillAborted the aborted transaction, if the compacted segment must list it in its transaction index
     */
    record Marker(boolean mayGo, Optional<AbortedTransaction> stillAborted) {
        private static final Marker STAYS = new Marker(false, Optional.empty());
        private static final Marker MAY_GO = new Marker(true, Optional.empty());
    }

    /** Notes an aborted transaction, before its first batch. */
    void expect(AbortedTransaction transaction) {
        upcoming.add(transaction);
    }

    /** True if damage may hide the outcome of this batch's transaction. */
    boolean isInDoubt(RecordBatch batch) {
        return batch.isTransactional() && batch.baseOffset() < damagedEndOffset;
    }

    /** Notes the next batch of records. Returns true if the batch belongs to an aborted transaction. */
    boolean noteRecords(RecordBatch batch) {
        beginUpTo(batch.lastOffset());
        if (!batch.isTransactional()) {
            return false;
        }
        Aborted known = aborted.get(batch.producerId());
        if (known == null || known.endsBefore(batch.baseOffset()) || isInDoubt(batch)) {
            committed.add(batch.producerId());
            return false;
        }
        known.hasRecords = true;
        return true;
    }

    /**
     * Notes the next control batch.
     *
     * @param type the type of its record; empty when an earlier compaction has removed the record
     */
    Marker marker(RecordBatch batch, Optional<ControlType> type) {
        beginUpTo(batch.lastOffset());
        if (type.isEmpty()) {
            return Marker.MAY_GO;
        }
        return switch (type.get()) {
            case ABORT -> {
                Aborted ended = aborted.remove(batch.producerId());
                yield ended != null && (ended.hasRecords || damagedEndOffset > 0)
                        ? new Marker(false, Optional.of(ended.transaction))
                        : Marker.MAY_GO;
            }
            case COMMIT -> committed.remove(batch.producerId()) ? Marker.STAYS : Marker.MAY_GO;
            case LEADER_CHANGE, SNAPSHOT_HEADER, SNAPSHOT_FOOTER, KRAFT_VERSION, KRAFT_VOTERS, UNKNOWN -> Marker.STAYS;
        };
    }

    private void beginUpTo(long offset) {
        while (!upcoming.isEmpty() && upcoming.peek().firstOffset() <= offset) {
            AbortedTransaction begun = upcoming.remove();
            aborted.merge(
                    begun.producerId(),
                    new Aborted(begun),
                    (known, next) -> known.endsBefore(begun.firstOffset()) ? next : known);
        }
    }
}
