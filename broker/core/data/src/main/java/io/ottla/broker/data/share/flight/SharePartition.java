package io.ottla.broker.data.share.flight;

import io.ottla.broker.data.deadletter.DeadLetters;
import io.ottla.broker.data.share.state.ShareState;
import io.ottla.controller.decide.ApiError;
import io.ottla.storage.Invariant;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ShareFetchResponse.AcquiredRecords;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * One partition as one share group consumes it, during one leader epoch. {@link RecordState} lists the transitions. It
 * belongs to the partition's shard.
 *
 * <p>After any calls that change it, and after making it, the driver carries out {@link #takeEffects}, sets its timer to
 * {@link #nextDeadlineMs}, and wakes waiting fetches if the log has records at {@link #nextFetchOffset}.
 *
 * <p>A change holds at once, so other members need not wait for its write. Acquisitions and renewals are not stored: the
 * next leader goes by the attempts that have ended.
 *
 * @param <W> the driver's name for a request that waits. Each gets exactly one answer
 */
public final class SharePartition<W> {
    /** The deadline while nothing waits for a time. */
    public static final long NEVER = Long.MAX_VALUE;

    /** The fetch offset while nothing can be acquired. It lies beyond the end of any log. */
    public static final long NO_OFFSET = Long.MAX_VALUE;

    private final Window window;
    private final StateWrites<W> writes;
    private final Map<DeliveryResult, Long> totals = new EnumMap<>(DeliveryResult.class);
    private ShareLimits limits;
    private long logStartOffset;
    /** Null unless the group keeps each key's order. */
    private KeyOrder order;

    private SharePartition(int stateEpoch, int leaderEpoch, long startOffset, ShareLimits limits) {
        Invariant.check(startOffset >= 0, "the start offset is known", startOffset, 0);
        this.window = new Window(startOffset);
        this.writes = new StateWrites<>(stateEpoch, leaderEpoch);
        limits(limits);
    }

    /** Goes on from a stored state that has a start offset. Back-offs begin anew, and open dead letters are sent again. */
    public static <W> SharePartition<W> resume(ShareState stored, int leaderEpoch, ShareLimits limits, long nowMs) {
        SharePartition<W> partition =
                new SharePartition<>(stored.stateEpoch(), leaderEpoch, stored.startOffset(), limits);
        stored.batches().forEach(batch -> partition.restore(Span.of(batch), nowMs));
        return partition;
    }

    private void restore(Span span, long nowMs) {
        window.put(span.state() == RecordState.AVAILABLE ? awaitingRetry(span, nowMs) : span);
        if (span.state() == RecordState.ARCHIVING) {
            // The cause is not stored, so a rejection of the last attempt looks like its failure.
            writes.sendNow(lettersFor(
                    span,
                    hasAttemptsLeft(span) ? DeadLetters.Cause.REJECTED : DeadLetters.Cause.DELIVERY_COUNT_EXCEEDED));
        }
    }

    /**
     * Stores a start offset that this leader has chosen. Deliveries wait for that: the next leader might choose a later
     * one, and so lose the records in flight.
     */
    public void storeStart() {
        writes.stall();
    }

    public ShareLimits limits() {
        return limits;
    }

    /** Sets the limits for all later decisions. Running locks and back-offs keep their ends. */
    public void limits(ShareLimits changed) {
        limits = changed;
        if (limits.keepsOrder() && order == null) {
            order = new KeyOrder(window, this::archiveMissing);
        } else if (!limits.keepsOrder() && order != null) {
            order.end();
            order = null;
        }
    }

    /** The first offset that a member could acquire if the log has it, or {@link #NO_OFFSET}. */
    public long nextFetchOffset() {
        long offset = window.availableFrom(window.startOffset()).firstOffset();
        return offset < boundOffset() ? offset : NO_OFFSET;
    }

    /** The number of known keys, and of ranges whose records differ from their neighbours. The heap in use follows it. */
    public int spanCount() {
        return window.spanCount() + (order == null ? 0 : order.spanCount());
    }

    /** The number of unfinished records whose keys are read. */
    public int keyCount() {
        return order == null ? 0 : order.size();
    }

    /** Deliveries stop while writes fail, since the next leader would repeat them all. */
    private long boundOffset() {
        if (writes.isStalled()) {
            return window.startOffset();
        }
        if (order != null) {
            return order.boundOffset(limits);
        }
        int size = limits.recordLocksMax();
        return limits.passesWaitingRecords() ? window.boundWithFinishedAsRanges(size) : window.boundFor(size);
    }

    /** In a group that keeps order, the records from this offset on wait for {@link #addKeys}. */
    public long firstUnknownOffset() {
        return order.endOffset();
    }

    /** Keys are needed up to this offset. */
    public long roomEndOffset() {
        return order.roomEndOffset(limits);
    }

    /** Takes the keys from {@link #firstUnknownOffset} on, and archives the offsets without records. */
    public void addKeys(Keys keys) {
        if (order != null) {
            order.add(keys);
        }
    }

    private void archiveMissing(long firstOffset, long lastOffset) {
        archive(firstOffset, lastOffset, state -> state == RecordState.AVAILABLE || state == RecordState.BACKING_OFF);
    }

    /** True if a member gets nothing, although the log has available or unread records below this offset. */
    public boolean withholdsAllBelow(long logEndOffset) {
        long offset = window.availableFrom(window.startOffset()).firstOffset();
        return offset < logEndOffset && offset >= order.boundOffset(limits);
    }

    /** The backlog of a key, if a large part of the known records waits for it. */
    public Optional<KeyBacklog> backlogIfHot(RecordKey key) {
        return order.backlogIfHot(key);
    }

    public Optional<KeyBacklog> oldestHotBacklog() {
        return order.oldestHotBacklog();
    }

    public boolean haveAvailable(long firstOffset, long lastOffset) {
        return window.availableFrom(firstOffset).firstOffset() <= lastOffset;
    }

    /** May be false for records that were finished before this leader kept their order. */
    public boolean areFinished(long firstOffset, long lastOffset) {
        Span span = window.from(Math.max(firstOffset, window.startOffset()));
        return lastOffset < window.startOffset() || (span.state().isFinished() && span.lastOffset() >= lastOffset);
    }

    /** Begins to choose records for a fetch. */
    public Selection select(Demand demand) {
        Demand kept = order == null ? demand : new Demand(demand.maxRecords(), demand.batchSize(), true);
        return new Selection(window, kept, limits.deliveryCountLimit(), boundOffset(), order != null);
    }

    /**
     * Locks the chosen records for a member, and archives those that the selection has passed over. So even a selection
     * without records may move {@link #nextFetchOffset}.
     */
    public List<AcquiredRecords> acquire(String memberId, Selection selection, long nowMs) {
        Invariant.check(selection.isCurrentFor(window), "a selection is acquired before anything else changes");
        Span.Hold lock = lockFor(memberId, nowMs);
        List<AcquiredRecords> acquired = new ArrayList<>(selection.chosen().size());
        for (Span span : selection.chosen()) {
            int deliveryCount = span.deliveryCount() + 1;
            window.put(span.as(RecordState.ACQUIRED, lock).withDeliveryCount(deliveryCount));
            acquired.add(new AcquiredRecords()
                    .firstOffset(span.firstOffset())
                    .lastOffset(span.lastOffset())
                    .deliveryCount((short) deliveryCount));
        }
        selection.rest().ifPresent(window::put);
        selection.undeliverable().forEach(this::archive);
        return acquired;
    }

    /**
     * Applies all of a member's acknowledgements, or refuses all. Offsets below the start offset or the log's start are
     * ignored. Refusals and mere renewals are answered at once, anything else after the next write.
     */
    public void acknowledge(String memberId, List<Acknowledgement> acknowledgements, W waiter, long nowMs) {
        if (!Acknowledgement.areWellFormed(acknowledgements)) {
            writes.answerNow(
                    waiter,
                    ErrorCode.INVALID_REQUEST,
                    "Acknowledge ranges in ascending order, with one known type for a range or for each offset.");
            return;
        }
        List<Acknowledgement.Run> runs = Acknowledgement.runsOf(acknowledgements);
        long unlockedOffset = -1;
        for (Acknowledgement.Run run : runs) {
            ApiError refusal = refusalOf(memberId, run, unlockedOffset);
            if (refusal != null) {
                writes.answerNow(waiter, refusal.code(), refusal.message());
                return;
            }
            if (run.type() != Acknowledgement.Type.RENEW) {
                unlockedOffset = run.lastOffset();
            }
        }
        boolean needsWrite = false;
        for (Acknowledgement.Run run : runs) {
            spansOf(run).forEach(span -> apply(run.type(), span, nowMs));
            // Ignored offsets wait too: the start offset that has passed them may not be stored yet.
            needsWrite |= run.type() != Acknowledgement.Type.RENEW;
        }
        if (needsWrite) {
            writes.answerWhenStored(waiter);
        } else {
            writes.answerNow(waiter, ErrorCode.NONE, null);
        }
    }

    private List<Span> spansOf(Acknowledgement.Run run) {
        return window.between(Math.max(run.firstOffset(), logStartOffset), run.lastOffset());
    }

    /**
     * Returns null if the member may acknowledge the run.
     *
     * @param unlockedOffset the last offset whose lock an earlier run of the same request ends
     */
    private ApiError refusalOf(String memberId, Acknowledgement.Run run, long unlockedOffset) {
        if (run.lastOffset() >= window.endOffset()) {
            // Kafka's code depends on whether any records are in flight.
            boolean isEmpty = window.startOffset() == window.endOffset();
            return new ApiError(
                    isEmpty ? ErrorCode.INVALID_RECORD_STATE : ErrorCode.INVALID_REQUEST,
                    "This leader has not delivered offset " + run.lastOffset() + ". Fetch the record again.");
        }
        for (Span span : spansOf(run)) {
            if (!span.isLockedBy(memberId) || span.firstOffset() == unlockedOffset) {
                return new ApiError(
                        ErrorCode.INVALID_RECORD_STATE,
                        "The member holds no lock on offset " + span.firstOffset()
                                + ". Acknowledge a record once, and within share.record.lock.duration.ms.");
            }
            if (run.type() == Acknowledgement.Type.RENEW && !limits.allowsRenewal()) {
                return new ApiError(
                        ErrorCode.INVALID_RECORD_STATE,
                        "The group forbids renewing locks. Set its share.renew.acknowledge.enable to true.");
            }
        }
        return null;
    }

    private void apply(Acknowledgement.Type type, Span span, long nowMs) {
        Span changed = switch (type) {
            case GAP -> span.as(RecordState.ARCHIVED);
            case ACCEPT -> counted(DeliveryResult.ACCEPTED, span).as(RecordState.ACKNOWLEDGED);
            case RELEASE -> failAttempt(span, nowMs);
            case REJECT -> giveUp(counted(DeliveryResult.REJECTED, span), DeadLetters.Cause.REJECTED);
            case RENEW -> span.as(RecordState.ACQUIRED, lockFor(span.hold().memberId(), nowMs));
        };
        if (changed.state() == RecordState.ACQUIRED) {
            window.put(changed);
        } else {
            store(changed);
        }
    }

    /** Releases the records of a member whose session has ended. */
    public void releaseAll(String memberId, long nowMs) {
        window.lockedBy(memberId).forEach(span -> store(failAttempt(span, nowMs)));
    }

    /** The time for the next {@link #advanceTo}, or {@link #NEVER}. */
    public long nextDeadlineMs() {
        return Math.min(window.nextDeadlineMs(), writes.nextDeadlineMs());
    }

    /** Ends the locks and back-offs that are due, and the pause after a failed write. An early call does no harm. */
    public void advanceTo(long nowMs) {
        writes.advanceTo(nowMs);
        while (window.nextDeadlineMs() <= nowMs) {
            Span due = window.firstHeld();
            if (due.state() == RecordState.ACQUIRED) {
                store(failAttempt(due, nowMs));
            } else {
                put(due.as(RecordState.AVAILABLE));
            }
        }
    }

    /** Archives the records below the log's start. Those that wait for a dead letter still get it. */
    public void logStartsAt(long offset) {
        if (offset <= logStartOffset) {
            return;
        }
        logStartOffset = offset;
        archive(window.startOffset(), offset - 1, state -> !state.isFinished() && state != RecordState.ARCHIVING);
    }

    /** Archives the records of a range that are beyond the window, or in one of some states. */
    private void archive(long firstOffset, long lastOffset, Predicate<RecordState> concerns) {
        for (Span span : window.between(firstOffset, lastOffset)) {
            if (concerns.test(span.state())) {
                archive(span);
            }
        }
        if (window.endOffset() <= lastOffset) {
            archive(Span.untouched(Math.max(firstOffset, window.endOffset()), lastOffset));
        }
    }

    /** Hands over the work that has become due, once. */
    public Effects<W> takeEffects() {
        return writes.takeEffects(window);
    }

    /**
     * Takes the result of the last {@link Effects#write}, as its waiters are to get it. A failed write is repeated. After
     * an error that lasts, such as a fenced epoch, call {@link #close} instead.
     */
    public void written(ErrorCode error, String message, long nowMs) {
        List<Span> stored = writes.written(error, message, nowMs);
        if (order != null) {
            order.noteStored(stored);
        }
    }

    /** Archives records whose {@link Effects#deadLetters} are done. */
    public void deadLettersWritten(List<DeadLetters.Range> letters) {
        for (DeadLetters.Range range : letters) {
            for (Span span : window.between(range.firstOffset(), range.lastOffset())) {
                Invariant.check(span.state() == RecordState.ARCHIVING, "only archiving records get dead letters");
                archive(span);
            }
        }
    }

    /** Ends the share partition. Returns the answers that are due, and the error for all that wait for a write. */
    public List<Effects.Answer<W>> close(ErrorCode error, String message) {
        return writes.close(error, message);
    }

    /** The offset of the first unfinished record. */
    public long startOffset() {
        return window.startOffset();
    }

    /** The number of unfinished records in a log that ends at this offset. */
    public long backlog(long logEndOffset) {
        return Math.max(0, logEndOffset - window.startOffset() - window.finishedCount());
    }

    /** The number of records in the window that have this state. */
    public long count(RecordState state) {
        return window.count(state);
    }

    /** The number of deliveries with this result since the share partition was loaded. */
    public long total(DeliveryResult result) {
        return totals.getOrDefault(result, 0L);
    }

    /** Counts a failed attempt, and returns the next state of its records. */
    private Span failAttempt(Span span, long nowMs) {
        return hasAttemptsLeft(span)
                ? awaitingRetry(counted(DeliveryResult.RETRIED, span), nowMs)
                : giveUp(counted(DeliveryResult.EXHAUSTED, span), DeadLetters.Cause.DELIVERY_COUNT_EXCEEDED);
    }

    /** Orders the dead letters, if the group has them, and returns the next state of the records. */
    private Span giveUp(Span span, DeadLetters.Cause cause) {
        if (!limits.hasDeadLetters()) {
            return span.as(RecordState.ARCHIVED);
        }
        writes.sendWhenStored(lettersFor(span, cause));
        return span.as(RecordState.ARCHIVING);
    }

    private Span awaitingRetry(Span span, long nowMs) {
        long delayMs = limits.backoff().pauseMs(span.deliveryCount());
        return delayMs == 0
                ? span.as(RecordState.AVAILABLE)
                : span.as(RecordState.BACKING_OFF, new Span.Hold(null, nowMs + delayMs));
    }

    private boolean hasAttemptsLeft(Span span) {
        return span.deliveryCount() < limits.deliveryCountLimit();
    }

    private Span.Hold lockFor(String memberId, long nowMs) {
        return new Span.Hold(memberId, nowMs + limits.lockDurationMs());
    }

    private Span counted(DeliveryResult result, Span span) {
        totals.merge(result, span.size(), Long::sum);
        return span;
    }

    private void archive(Span span) {
        store(span.as(RecordState.ARCHIVED));
    }

    private void store(Span changed) {
        Span stored = changed;
        if (order != null && changed.state().isFinished()) {
            order.noteFinishing(changed);
        }
        if ((order != null || limits.passesWaitingRecords()) && changed.state().isFinished()) {
            // Any number of records may finish after an unfinished one, so they must not each be a range.
            stored = window.withNeighbours(changed);
        }
        put(stored);
        writes.add(stored);
    }

    private void put(Span changed) {
        window.put(changed);
        if (order != null && changed.state() == RecordState.AVAILABLE) {
            order.noteAvailable(changed);
        }
    }

    private static DeadLetters.Range lettersFor(Span span, DeadLetters.Cause cause) {
        return new DeadLetters.Range(span.firstOffset(), span.lastOffset(), span.deliveryCount(), cause);
    }
}
