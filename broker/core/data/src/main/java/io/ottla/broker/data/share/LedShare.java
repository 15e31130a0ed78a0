package io.ottla.broker.data.share;

import io.ottla.broker.data.deadletter.DeadLetters;
import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Batches;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.RecordSources;
import io.ottla.broker.data.share.flight.Acknowledgement;
import io.ottla.broker.data.share.flight.Demand;
import io.ottla.broker.data.share.flight.Effects;
import io.ottla.broker.data.share.flight.RecordState;
import io.ottla.broker.data.share.flight.Selection;
import io.ottla.broker.data.share.flight.ShareLimits;
import io.ottla.broker.data.share.flight.SharePartition;
import io.ottla.broker.data.share.order.KeptBatches;
import io.ottla.broker.data.share.state.SharePartitionKey;
import io.ottla.broker.data.share.state.ShareState;
import io.ottla.broker.data.share.state.StateAnswer;
import io.ottla.broker.data.share.state.StateWrite;
import io.ottla.broker.shard.ShardMessage;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.shard.Timers;
import io.ottla.broker.text.LogText;
import io.ottla.controller.decide.ApiError;
import io.ottla.storage.budget.HeapBytes;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.message.ShareFetchResponse.AcquiredRecords;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drives one {@link SharePartition}: carries out its effects, sets its timer, and wakes the fetches that wait for it.
 * Owned by the partition's shard.
 *
 * <pre>
 *   LOADING ──state read──► SERVING ──the group's last session ends──► RETIRING ──all is stored──► CLOSED
 *   RETIRING ──a fetch comes while only dead letters are open──► SERVING
 *   SERVING, RETIRING ──the state was reset──► OUTDATED ──writes have ended──► CLOSED
 *   any ──new leader epoch, fenced write, pause after a failed read──► CLOSED
 * </pre>
 *
 * <p>A group without members can be given new offsets, or be deleted. Leaders are not told of that. So a share partition
 * retires with the group's last session, and the next fetch reads the state anew. If it lingers, each new member
 * starts a {@link ResetCheck}.
 */
final class LedShare {
    private static final Logger LOG = LoggerFactory.getLogger(LedShare.class);
    private static final int RELOAD_PAUSE_MS = 250;
    private static final int OBJECT_BYTES = 1_600;
    static final int SPAN_BYTES = 250;
    /** While the budget is spent, a window with more spans takes no new records until its own are finished. */
    private static final int SPANS_OVER_BUDGET = 32;

    private enum Stage {
        LOADING,
        SERVING,
        RETIRING,
        OUTDATED,
        CLOSED
    }

    /**
     * What a share partition leaves to the next one on this broker.
     *
     * @param changedAtMs no back-off of this leader epoch has begun later. Without this time, each load would start
     *     them anew, and workers that stay only briefly would never get their records
     */
    record Past(QueueFigures figures, int leaderEpoch, long changedAtMs) {}

    private final ShareTable table;
    private final SharePartitionKey key;
    private final Partition partition;
    private final ShareTarget target;
    private final int leaderEpoch;
    private final QueueFigures.Counts earlierCounts;
    private final Set<ShareWait.Watch> watches = new LinkedHashSet<>();
    private final ShareLoad load;
    private final ResetCheck check;
    private Stage stage = Stage.LOADING;

    /** Null until the state is read. */
    private SharePartition<Consumer<ApiError>> records;

    /** Null unless the group keeps each key's order. */
    private OrderedShare ordered;

    private Optional<ApiError> loadFailure = Optional.empty();
    private Timers.Timer timer;
    private long timerMs = SharePartition.NEVER;
    private long changedAtMs;
    private long deadLetters;
    private long droppedLetters;
    private boolean isStored = true;
    private boolean isSettleDue;
    private long countedBytes;

    LedShare(ShareTable table, SharePartitionKey key, Partition partition, Optional<Past> past) {
        this.table = table;
        this.key = key;
        this.partition = partition;
        this.target = new ShareTarget(key.topicId(), partition.name());
        this.leaderEpoch = partition.leadership().epoch();
        this.earlierCounts = past.map(left -> left.figures().counts()).orElse(QueueFigures.Counts.NONE);
        this.changedAtMs = past.filter(left -> left.leaderEpoch() == leaderEpoch)
                .map(Past::changedAtMs)
                .orElse(nowMs());
        this.load = new ShareLoad(table, this);
        this.check = new ResetCheck(table.states(), this);
    }

    SharePartitionKey key() {
        return key;
    }

    Partition partition() {
        return partition;
    }

    ShareTarget target() {
        return target;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    ResetCheck check() {
        return check;
    }

    QueueSettings settings() {
        return table.settingsOf(key.groupId());
    }

    /** The watches to wake after each change, in the order in which they came. */
    Set<ShareWait.Watch> watches() {
        return watches;
    }

    boolean isLedAs(Partition present) {
        return present == partition
                && present.leadership().leads()
                && present.leadership().epoch() == leaderEpoch;
    }

    private long nowMs() {
        return table.turn().exactSteadyMs();
    }

    // Loading.

    static long bytesWithoutRecords(String groupId) {
        return OBJECT_BYTES + HeapBytes.of(groupId);
    }

    private void count(long bytes) {
        table.account().set(table.account().bytes() - countedBytes + bytes);
        countedBytes = bytes;
    }

    void recount() {
        if (stage != Stage.CLOSED) {
            long spans = records.spanCount() + (ordered == null ? 0L : ordered.awaitedKeys());
            count(bytesWithoutRecords(key.groupId()) + SPAN_BYTES * spans);
        }
    }

    void startLoad() {
        count(bytesWithoutRecords(key.groupId()));
        load.start();
    }

    /** Goes on from a state, without a write. Called once. */
    void resume(ShareState state) {
        records = SharePartition.resume(state, leaderEpoch, settings().limits(), changedAtMs);
        records.advanceTo(nowMs());
        stage = Stage.SERVING;
        changed();
    }

    /** Stores a start offset that this leader has chosen. */
    void storeStart() {
        records.storeStart();
        changed();
    }

    void loadFailed(ApiError error) {
        // Java clients throw an exception when a fetch has this error, although it passes.
        loadFailure = Optional.of(error).filter(failure -> failure.code() != ErrorCode.COORDINATOR_NOT_AVAILABLE);
        wakeAt(nowMs() + RELOAD_PAUSE_MS);
    }

    Optional<ApiError> loadFailure() {
        return ordered == null ? loadFailure : ordered.failure();
    }

    boolean isServing() {
        return stage == Stage.SERVING;
    }

    // Fetching and acknowledging.

    /** The records, with the present settings of the group and the present start of the log. */
    private SharePartition<Consumer<ApiError>> current() {
        load.storeStartIfRecordsCame();
        ShareLimits limits = settings().limits();
        boolean mustShrink =
                records.spanCount() > SPANS_OVER_BUDGET && !table.account().fits(SPAN_BYTES);
        records.limits(mustShrink ? limits.withoutRoom() : limits);
        long startOffset = records.startOffset();
        records.logStartsAt(partition.log().logStartOffset());
        if (records.startOffset() != startOffset) {
            changed();
        }
        return records;
    }

    long nextFetchOffset() {
        if (!isServing()) {
            return SharePartition.NO_OFFSET;
        }
        long offset = current().nextFetchOffset();
        attendToOrder();
        return offset;
    }

    private void attendToOrder() {
        if (isServing() && records.limits().keepsOrder()) {
            ordered = ordered == null ? new OrderedShare(table, this, records) : ordered;
            ordered.attend();
        } else if (ordered != null) {
            ordered.close();
            ordered = null;
        }
    }

    /** True if the record at this offset is among the {@link #kept} ones. */
    boolean keeps(long offset) {
        return ordered != null && kept().has(offset);
    }

    KeptBatches kept() {
        return ordered.unpacked().kept();
    }

    /** Notes that a fetch has wanted a record that is not among the {@link #kept} ones. */
    void noteMissed(long offset) {
        if (ordered != null) {
            ordered.unpacked().load(offset);
        }
    }

    /** True if a fetch would get the log's next records. */
    boolean canDeliver() {
        return nextFetchOffset() != SharePartition.NO_OFFSET;
    }

    /** The offset below which the group may read. */
    long boundOffset() {
        return partition.bound(settings().isolation());
    }

    /** The next batches, if they are remote and not {@link #kept}. Begins their download. */
    Optional<Arrival<Batches>> remoteBatches() {
        RecordSources sources = table.coldReads().sources();
        if (sources.remote() == null || !sources.isRemote(partition, nextFetchOffset()) || keeps(nextFetchOffset())) {
            return Optional.empty();
        }
        return Optional.of(table.failures()
                .guardedRead(
                        partition,
                        table.turn(),
                        () -> sources.batchesAt(
                                partition, nextFetchOffset(), settings().isolation()),
                        error -> Arrival.failed()));
    }

    Selection select(Demand demand) {
        return records.select(demand);
    }

    List<AcquiredRecords> acquire(String memberId, Selection selection) {
        changed();
        return records.acquire(memberId, selection, nowMs());
    }

    void acknowledge(String memberId, List<Acknowledgement> ranges, Consumer<ApiError> then) {
        current().acknowledge(memberId, ranges, then, nowMs());
        changed();
    }

    void release(String memberId) {
        if (isServing()) {
            current().releaseAll(memberId, nowMs());
            changed();
        }
    }

    // Effects.

    /** Settles behind the messages that are waiting, so that their changes share one write. */
    void changed() {
        if (!isSettleDue) {
            isSettleDue = true;
            later(this::settle);
        }
    }

    private void settle() {
        isSettleDue = false;
        recount();
        Effects<Consumer<ApiError>> effects = records.takeEffects();
        effects.write().ifPresent(this::write);
        if (!effects.deadLetters().isEmpty()) {
            send(effects.deadLetters());
        }
        answer(effects.answers());
        boolean isDone =
                stage == Stage.OUTDATED || (stage == Stage.RETIRING && records.count(RecordState.ARCHIVING) == 0);
        // Writes are always awaited: the successor has the same leader epoch, so its read would not fence them.
        if (isDone && isStored) {
            close();
        } else {
            wakeAt(records.nextDeadlineMs());
            attendToOrder();
            wakeWatches();
        }
    }

    private void write(StateWrite write) {
        isStored = false;
        changedAtMs = nowMs();
        table.states().write(key, write.as(StateWrite.Kind.IN_EPOCH), answer -> later(() -> written(write, answer)));
    }

    private void written(StateWrite write, StateAnswer<Void> answer) {
        ApiError outcome = ShareErrors.of(answer);
        if (ShareErrors.outdatesLeader(answer)) {
            LOG.info(
                    "Share group {} has to load its state of {} again: {}",
                    LogText.quoted(key.groupId()),
                    partition,
                    answer.error());
            close(outcome);
        } else {
            isStored = !answer.isFailure();
            if (isStored) {
                check.noteStored(write.stateEpoch(), write.startOffset());
            }
            records.written(outcome.code(), outcome.message(), nowMs());
            changed();
        }
    }

    private void send(List<DeadLetters.Range> letters) {
        table.letters()
                .write(
                        key.groupId(),
                        partition,
                        letters,
                        table.turn(),
                        (count, turn) -> later(() -> {
                            deadLetters += count;
                            droppedLetters += letters.stream()
                                            .mapToLong(DeadLetters.Range::size)
                                            .sum()
                                    - count;
                            records.deadLettersWritten(letters);
                            changed();
                        }));
    }

    private static void answer(List<Effects.Answer<Consumer<ApiError>>> answers) {
        answers.forEach(answer -> answer.waiter().accept(new ApiError(answer.error(), answer.message())));
    }

    private void wakeWatches() {
        List.copyOf(watches).forEach(ShareWait.Watch::look);
    }

    /** An earlier timer stays: most locks end long before their deadline, and an early look costs little. */
    void wakeAt(long deadlineMs) {
        if (deadlineMs < timerMs && stage != Stage.CLOSED) {
            cancelTimer();
            timerMs = deadlineMs;
            timer = table.turn()
                    .timers()
                    .at(
                            table.turn().nowMs() + deadlineMs - table.turn().steadyMs(),
                            firedMs -> later(this::timeHasCome));
        }
    }

    private void cancelTimer() {
        timerMs = SharePartition.NEVER;
        if (timer != null) {
            timer.cancel();
        }
    }

    private void timeHasCome() {
        cancelTimer();
        if (stage == Stage.LOADING) {
            close();
        } else {
            current().advanceTo(nowMs());
            changed();
        }
    }

    /** Runs a step on the shard, unless the share partition has closed by then. For any thread. */
    void later(Runnable step) {
        table.shard().sendEvenIfFull(new ShardMessage() {
            @Override
            public void deliver(ShardTurn turn) {
                if (stage != Stage.CLOSED) {
                    step.run();
                }
            }

            @Override
            public void failed(Throwable cause) {
                close(ShareErrors.of(ErrorCode.UNKNOWN_SERVER_ERROR));
            }
        });
    }

    // Closing.

    void retire() {
        if (stage == Stage.LOADING) {
            close();
        } else if (isServing()) {
            load.storeStart();
            stage = Stage.RETIRING;
            changed();
        }
    }

    void noteReset() {
        load.cancel();
        stage = Stage.OUTDATED;
        changed();
    }

    /** Notes that a fetch wants the share partition. A new one would order the open dead letters a second time. */
    void noteWanted() {
        if (stage == Stage.RETIRING && isStored && !isSettleDue) {
            stage = Stage.SERVING;
            check.start();
        }
    }

    void close() {
        close(ShareErrors.of(ErrorCode.NOT_LEADER_OR_FOLLOWER));
    }

    /** @param error for the acknowledgements that are not stored yet */
    private void close(ApiError error) {
        if (stage == Stage.CLOSED) {
            return;
        }
        stage = Stage.CLOSED;
        count(0);
        attendToOrder();
        cancelTimer();
        load.cancel();
        boolean hasPast = records != null || !earlierCounts.equals(QueueFigures.Counts.NONE);
        table.remove(this, hasPast ? Optional.of(new Past(figures(), leaderEpoch, changedAtMs)) : Optional.empty());
        if (records != null) {
            answer(records.close(error.code(), error.message()));
        }
        table.shard().sendEvenIfFull(turn -> wakeWatches());
    }

    QueueFigures figures() {
        return new QueueFigures(
                key.groupId(),
                target,
                isServing() || stage == Stage.RETIRING
                        ? Optional.of(QueueFigures.Open.of(current(), boundOffset()))
                        : Optional.empty(),
                records == null
                        ? earlierCounts
                        : earlierCounts.plus(QueueFigures.Counts.of(records, deadLetters, droppedLetters)));
    }
}
