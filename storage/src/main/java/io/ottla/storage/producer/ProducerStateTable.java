package io.ottla.storage.producer;

import io.ottla.storage.TopicPartition;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.retention.Arrivals;
import io.ottla.wire.api.ErrorCode;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The producers of one partition. Owned by the partition's thread.
 *
 * <p>Before a write, {@code decide} says if the write is allowed. After the write, {@link #append} updates the table.
 * When the log is read again, {@link #apply} does.
 *
 * <p>The table knows the log up to {@link #endOffset}. Snapshot files are named after this offset. After an append
 * without a producer, call {@link #advanceTo}.
 */
public final class ProducerStateTable {
    /** The heap of a new producer. One that waits for its verification takes less. */
    private static final int PRODUCER_BYTES = ProducerMap.ACTIVE_BYTES;

    private final TopicPartition partition;
    private final ProducerMap producers = new ProducerMap();
    private final ProducerExpiry expiry = new ProducerExpiry(producers);

    private final TransactionTable transactions = new TransactionTable();
    private final VerificationTable verifications = new VerificationTable();
    private final UndoLog undoLog = new UndoLog();
    private final ProducerRoom room = new ProducerRoom();
    private ProducerSettings settings;
    private Arrivals arrivals = Arrivals.NONE;
    private long endOffset;
    private CopiedPast copied = CopiedPast.NONE;

    public ProducerStateTable(TopicPartition partition, ProducerSettings settings) {
        this.partition = partition;
        this.settings = settings;
    }

    public ProducerSettings settings() {
        return settings;
    }

    /** Replaces the settings. */
    public void configure(ProducerSettings newSettings) {
        this.settings = newSettings;
    }

    /** Makes the expiry of a producer count from the arrival of its last batch, if that batch has an older timestamp. */
    public void useArrivals(Arrivals ofLog) {
        arrivals = ofLog;
    }

    /** An empty table with the same rules, for a replay of the log. */
    public ProducerStateTable forReplay() {
        ProducerStateTable empty = new ProducerStateTable(partition, settings);
        empty.useArrivals(arrivals);
        return empty;
    }

    // The budget.

    /** Counts the producers against a budget from now on, and refuses new ones for which it has no room. */
    public void countIn(StateBudget budget) {
        room.open(budget, heapBytes());
    }

    /** Gives back all that {@link #countIn} has counted. */
    public void endCounting() {
        room.close();
    }

    public ProducerRoom room() {
        return room;
    }

    /** What the table takes of a budget. */
    public long heapBytes() {
        return producers.heapBytes() + (long) PRODUCER_BYTES * verifications.size();
    }

    private void count() {
        room.count(heapBytes());
    }

    /** True for a new producer for which the budget has no room. */
    private boolean isOverBudget(ProducerState known, long producerId) {
        return known == null
                && verifications.find(producerId) == null
                && !room.admits(producerId, heapBytes(), PRODUCER_BYTES);
    }

    // Appends.

    /** Decides if records may be appended. Call this for records that need no ticket from {@link #verify}. */
    public AppendVerdict decide(ProducerAppend.Records records, AppendOrigin origin) {
        return decide(records, origin, Verification.NO_TICKET);
    }

    /**
     * Decides if records may be appended.
     *
     * @param ticket the ticket from {@link #verify}, or a constant of {@link Verification}
     */
    public AppendVerdict decide(ProducerAppend.Records records, AppendOrigin origin, long ticket) {
        ProducerState known = producers.get(records.producerId());
        known = origin == AppendOrigin.CLIENT ? copied.stateFor(records, known) : known;
        if (origin == AppendOrigin.CLIENT && known != null && records.producerEpoch() == known.epoch()) {
            AppendedBatch earlier = copied.repeatedBy(records, known);
            if (earlier != null) {
                return new AppendVerdict.Duplicate(earlier.firstOffset(), earlier.lastOffset(), earlier.timestampMs());
            }
        }
        AppendVerdict.Rejected rejected = null;
        if (!origin.isCopy()) {
            rejected = AppendRules.fenced(known, records, partition);
            if (rejected == null && isUnverified(known, records, ticket)) {
                rejected = new AppendVerdict.Rejected(
                        ErrorCode.INVALID_TXN_STATE,
                        "producer " + records.producerId() + " has no open transaction on " + partition);
            }
        }
        if (rejected == null && origin == AppendOrigin.CLIENT) {
            rejected = AppendRules.sequence(
                    copied.continuedBy(records, known), records, verifications.find(records.producerId()), partition);
        }
        if (rejected == null) {
            rejected = AppendRules.outsideTransaction(known, records, partition);
        }
        if (rejected == null && origin == AppendOrigin.CLIENT && isOverBudget(known, records.producerId())) {
            rejected = new AppendVerdict.Rejected(ErrorCode.POLICY_VIOLATION, room.refusal());
        }
        return rejected == null ? AppendVerdict.Accepted.INSTANCE : rejected;
    }

    /**
     * Tells if {@code records} may be a duplicate that {@code decide} cannot recognise, because the producer's state
     * came from a snapshot, or from a log that was damaged. If so, returns the offset before which the log would have the batch.
     */
    public OptionalLong forgottenBefore(ProducerAppend.Records records, boolean wasDamaged) {
        ProducerState known = producers.get(records.producerId());
        if (known == null) {
            return OptionalLong.empty();
        }
        return wasDamaged ? known.hiddenBefore(records) : known.forgottenBefore(records);
    }

    /**
     * Decides if a marker may be appended.
     *
     * @param transactionVersion the version of the transaction protocol, from 0 to 2
     */
    public AppendVerdict decide(ProducerAppend.Marker marker, AppendOrigin origin, short transactionVersion) {
        if (origin.isCopy()) {
            return AppendVerdict.Accepted.INSTANCE;
        }
        ProducerState known = producers.get(marker.producerId());
        AppendVerdict.Rejected rejected = AppendRules.markerEpoch(known, marker, transactionVersion, partition);
        if (rejected == null) {
            rejected = AppendRules.coordinatorEpoch(known, marker, partition);
        }
        return rejected == null ? AppendVerdict.Accepted.INSTANCE : rejected;
    }

    /**
     * Adds a new append, and moves {@link #endOffset} past it. Until it is committed, {@link #undoFrom} can take it
     * back.
     *
     * @return the transaction that the append ended, if any. The caller adds an aborted transaction to the segment's
     *     transaction index
     */
    public Optional<CompletedTransaction> append(ProducerAppend append) {
        ProducerState known = producers.get(append.producerId());
        ProducerState before = known == null ? null : known.copy();
        Optional<CompletedTransaction> completed = update(append);
        undoLog.add(new UndoLog.Entry(endOffset, append.producerId(), before));
        if (known == null
                && !room.fits(PRODUCER_BYTES)
                && ProducerExpiry.isDispensable(producers.get(append.producerId()), settings)) {
            // A marker cannot be refused, so its producer is forgotten.
            producers.remove(append.producerId());
        }
        count();
        return completed;
    }

    /** Does the same as {@link #append} for a batch that was read from the log, but keeps nothing to undo it. */
    public Optional<CompletedTransaction> apply(ProducerAppend append) {
        Optional<CompletedTransaction> completed = update(append);
        undoLog.restartAt(endOffset);
        return completed;
    }

    /** True if {@code records} are just what the table expects next of their producer. */
    public boolean expects(ProducerAppend.Records records) {
        ProducerState known = producers.get(records.producerId());
        return known != null && known.isContinuedBy(records);
    }

    private Optional<CompletedTransaction> update(ProducerAppend append) {
        producers.packIfDue(room.isCrowded());
        ProducerState state = producers.edit(append.producerId());
        if (append instanceof ProducerAppend.Records records) {
            if (records.transactional()) {
                verifications.recordsAppended(records.producerId());
            }
            if (state.append(records, arrivals.timeMsAt(records.lastOffset()))) {
                transactions.begin(records.producerId(), records.firstOffset());
            }
            advanceTo(records.lastOffset() + 1);
            return Optional.empty();
        }
        ProducerAppend.Marker marker = (ProducerAppend.Marker) append;
        verifications.markerAppended(marker.producerId(), marker.producerEpoch());
        OptionalLong ended = state.append(marker);
        advanceTo(marker.firstOffset() + 1);
        return ended.isPresent() ? Optional.of(transactions.complete(ended.getAsLong(), marker)) : Optional.empty();
    }

    /**
     * Ends the producer's open transaction, if it has one, at a marker that cannot be read. The transaction index tells
     * if the transaction was aborted, so the outcome does not matter here.
     */
    public void applyDamagedMarker(long producerId, long offset) {
        ProducerState known = producers.get(producerId);
        if (known != null && known.inTransaction()) {
            boolean commit = true;
            apply(new ProducerAppend.Marker(
                    producerId, known.epoch(), known.coordinatorEpoch(), commit, offset, known.lastTimestampMs()));
        }
    }

    private boolean isUnverified(ProducerState known, ProducerAppend.Records records, long ticket) {
        return records.transactional()
                && settings.verifyTransactions()
                && ticket != Verification.NOT_ASKED_FOR
                && !isOpen(known, records.producerEpoch())
                && !verifications.holds(records.producerId(), ticket);
    }

    // Verification.

    /**
     * Tells if the transaction coordinator must confirm a transaction before a batch is appended. If so, the result has
     * a ticket, with which the batch is appended later. A producer's waiting batches share one ticket.
     */
    public Verification verify(VerificationRequest request, long nowMs) {
        ProducerState known = producers.get(request.producerId());
        if (known != null && request.producerEpoch() < known.epoch()) {
            return new Verification.Refused(
                    ErrorCode.INVALID_PRODUCER_EPOCH,
                    "producer " + request.producerId() + " on " + partition + ": its epoch is "
                            + request.producerEpoch() + ", but the latest one is " + known.epoch());
        }
        if (isOpen(known, request.producerEpoch())) {
            return new Verification.NotNeeded();
        }
        room.noteTime(nowMs);
        if (isOverBudget(known, request.producerId())) {
            return new Verification.Refused(ErrorCode.POLICY_VIOLATION, room.refusal());
        }
        long ticket = verifications.begin(request, nowMs);
        count();
        return new Verification.Needed(ticket);
    }

    /**
     * True if the producer has an open transaction in this epoch. An older epoch does not count. The coordinator may
     * have ended that transaction already.
     */
    private static boolean isOpen(ProducerState known, short producerEpoch) {
        return known != null && known.inTransaction() && known.epoch() == producerEpoch;
    }

    /** True if the producer has a transaction open in a lower epoch than this. */
    public boolean hasTransactionBefore(long producerId, int epoch) {
        ProducerState known = producers.get(producerId);
        return known != null && known.inTransaction() && known.epoch() < epoch;
    }

    /**
     * Lets clients write after records that were copied from another cluster. Idempotent producers of that cluster stay
     * known, so that their retries are recognised. Its transactional producers cannot go on here. They are forgotten,
     * or they could fence a producer of this cluster with the same id. Each leader calls this.
     *
     * @param uniqueIdsFrom no id from here on belongs to producers of both clusters
     */
    public void takeOver(CopiedPast past, long uniqueIdsFrom) {
        copied = past;
        producers.removeIf(
                page -> page.hasMarker && page.firstId < uniqueIdsFrom,
                state -> state.producerId() < uniqueIdsFrom
                        && state.hadMarker()
                        && !state.inTransaction()
                        && state.lastOffset() < past.endOffset(),
                Integer.MAX_VALUE);
        count();
    }

    // Offsets.

    /** The table knows the log up to this offset (exclusive). */
    public long endOffset() {
        return endOffset;
    }

    /** Notes that the log was read or written up to {@code endOffset} (exclusive). */
    public void advanceTo(long endOffset) {
        this.endOffset = endOffset;
    }

    /** Notes that all markers below {@code highWatermark} are replicated. */
    public void highWatermarkAdvanced(long highWatermark) {
        transactions.settleBelow(highWatermark);
        undoLog.settleBelow(highWatermark);
    }

    /** Notes that the log now starts at {@code logStartOffset}. Producers stay known even if their records are gone. */
    public void logStartAdvanced(long logStartOffset) {
        transactions.settleBelow(logStartOffset);
        undoLog.settleBelow(logStartOffset);
        endOffset = Math.max(endOffset, logStartOffset);
    }

    /**
     * The first offset of the oldest transaction that is open or whose marker is not replicated. Empty when there is no
     * such transaction. Readers of committed records stop before this offset.
     */
    public OptionalLong firstUnstableOffset() {
        return transactions.firstUnstableOffset();
    }

    /** The first offset of the oldest open transaction. */
    public OptionalLong firstUndecidedOffset() {
        return transactions.firstOpenOffset();
    }

    /**
     * The first offset of the oldest transaction that was open when the log ended at {@code endOffset}. Call this
     * before the high watermark passes {@code endOffset}. The table forgets an ended transaction when the high
     * watermark passes its marker.
     */
    public OptionalLong firstUndecidedOffset(long endOffset) {
        return transactions.firstOpenOffset(endOffset);
    }

    // Time.

    /**
     * Forgets the producers that have written nothing for {@code producer.id.expiration.ms}, except those with an open
     * transaction. One call forgets some thousands at most.
     */
    public void removeExpired(long nowMs) {
        expiry.removeExpired(settings, nowMs);
        verifications.removeOlderThan(settings.producerIdExpirationMs(), nowMs);
        count();
    }

    /** True if {@link #removeExpired} has more to do. */
    public boolean hasExpired(long nowMs) {
        return expiry.hasExpired(settings, nowMs);
    }

    /** Keeps the table small while it is read from the log. Call this after each batch. */
    public void thinOut(long nowMs) {
        expiry.thinOut(settings, endOffset, nowMs);
    }

    /** Keeps the table small while another log is copied. Call this after each batch, with its timestamp. */
    public void thinOutCopy(long batchMs, long nowMs) {
        expiry.thinOutCopy(settings, endOffset, batchMs, nowMs, room.isCrowded());
        count();
    }

    /** Gives back the memory that a replay and its snapshot have needed. */
    public void endReplay(long nowMs) {
        expiry.thinOutSnapshot(settings, endOffset, nowMs);
        producers.pack();
        count();
    }

    public ExpiredProducers expired() {
        return expiry.expired();
    }

    // Snapshots and truncation.

    /** All producers as of {@link #endOffset}, sorted by id. */
    public ProducerSnapshot snapshot() {
        return new ProducerSnapshot(PackedEntries.of(producers.all()), expired());
    }

    /**
     * Takes back the appends with records from {@code offset} on, since the log was cut off there. Returns false if
     * the {@link UndoLog} begins later. The table is then unchanged, and the caller has to rebuild it from the log.
     */
    public boolean undoFrom(long offset) {
        if (!undoLog.reaches(offset)) {
            return false;
        }
        for (UndoLog.Entry last = undoLog.takeNewestFrom(offset); last != null; last = undoLog.takeNewestFrom(offset)) {
            undo(last);
        }
        endOffset = offset;
        count();
        return true;
    }

    public boolean canUndoFrom(long offset) {
        return undoLog.reaches(offset);
    }

    private void undo(UndoLog.Entry append) {
        // The producer may have expired since the append.
        ProducerState undone = producers.get(append.producerId());
        if (undone != null && undone.inTransaction()) {
            transactions.forget(undone.transactionFirstOffset().getAsLong());
        }
        ProducerState before = append.before();
        if (before == null) {
            producers.remove(append.producerId());
        } else {
            producers.put(before);
            if (before.inTransaction()) {
                transactions.reopen(
                        before.producerId(), before.transactionFirstOffset().getAsLong());
            }
        }
    }

    /** Forgets all producers, to read the log from {@code startOffset} on. */
    public void clear(long startOffset) {
        restore(new ProducerSnapshot(List.of()), startOffset);
    }

    /**
     * Replaces the state by a snapshot that was taken at {@code offset}. Expired producers stay until {@link
     * #removeExpired}, since a broker that starts has not checked its clock yet.
     */
    public void restore(ProducerSnapshot snapshot, long offset) {
        producers.replaceBy(PackedEntries.restore(snapshot.entries()));
        expiry.restartAt(offset, snapshot.expired());
        undoLog.restartAt(offset);
        endOffset = offset;
        transactions.clear();
        producers
                .all()
                .statesIn(page -> page.hasOpenTransaction)
                .forEach(state -> state.transactionFirstOffset()
                        .ifPresent(firstOffset -> transactions.begin(state.producerId(), firstOffset)));
        count();
    }

    /** Takes the state of another table. A snapshot would lack earlier batches and unreplicated transactions. */
    public void replaceBy(ProducerStateTable replayed) {
        restore(new ProducerSnapshot(List.of(), replayed.expired()), replayed.endOffset);
        producers.replaceBy(replayed.producers.all());
        transactions.replaceBy(replayed.transactions);
        count();
    }

    // Views.

    /** All producers, sorted by id. */
    public List<ProducerView> producers() {
        return producers.all().statesIn(page -> true).map(ProducerState::toView).toList();
    }

    /** The producers that have a transaction open. */
    public List<ProducerView> inTransaction() {
        Collection<Long> ids = transactions.openProducerIds();
        return ids.isEmpty()
                ? List.of()
                : ids.stream().map(id -> producers.get(id).toView()).toList();
    }

    public Optional<ProducerView> producer(long producerId) {
        return Optional.ofNullable(producers.get(producerId)).map(ProducerState::toView);
    }

    /** True if the table knows which sequence the producer has to send next. */
    public boolean knowsSequenceOf(long producerId) {
        ProducerState known = producers.get(producerId);
        return known != null && !copied.isOutdated(known);
    }

    public int producerCount() {
        return producers.size();
    }

    /** True if the table holds nothing that a truncation of the log could change. */
    public boolean isEmpty() {
        return producers.size() == 0 && !transactions.hasUnreplicated();
    }
}
