package io.ottla.broker.coordinator.runtime;

import io.ottla.broker.data.partition.AppendReply;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.shard.Timers;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchBuilder;
import io.ottla.wire.batch.Compression;
import io.ottla.wire.batch.RecordBatch;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes the records of one coordinator to its log. An answer may depend on any earlier record. So each answer waits
 * until all earlier records are committed. Owned by the {@link Coordinator}, on the partition's shard.
 *
 * <p>A burst is the messages that a shard handles in one turn. The records for all these messages become one batch, or
 * several if they exceed the topic's limit. The records of one {@link CoordinatorDecision} stay in one batch, unless
 * each of them is correct without the others. Transactional records and transaction markers get batches of their own.
 *
 * <p>{@link #refusal} tells in advance if the log lacks space or replicas, so that a refused decision changes nothing.
 * Sometimes the log refuses a batch later, when the coordinator has already changed its state. Then this class keeps
 * the batch, and tries again every second. Meanwhile, clients get an error instead of waiting. If the log can never
 * take the batch, the coordinator ends.
 */
final class Appends {
    private static final ErrorCode ERROR_WHEN_OVERDUE = AppendErrors.ofEndedCoordinator(ErrorCode.REQUEST_TIMED_OUT);
    private static final long POSTPONED_MS = 1_000;

    private final ShardLogs logs;
    private final Partition partition;
    private final Compression compression;
    private final int commitTimeoutMs;
    private final CoordinatorMetrics metrics;
    private final ShardTurn turn;
    private final Consumer<ErrorCode> onRefused;
    private final Deque<Written> written = new ArrayDeque<>();
    /** The batch for new records, until {@link #write} gives it to the log; null if there are no new records. */
    private BatchBuilder gathering;

    private long gatheredBytesMax;
    /** The answers that wait until the batch {@link #gathering} is committed. */
    private List<Held> heldForGathering = new ArrayList<>();

    private boolean endOfBurstDue;
    private boolean ended;
    /** Why the log refused a batch; {@link ErrorCode#NONE} while no batch waits for another attempt. */
    private ErrorCode postponedFor = ErrorCode.NONE;

    private Timers.Timer postponement;

    /** A batch that is not committed yet, with the answers that depend on it. */
    private static final class Written {
        private final Placing batch;
        private List<Held> held;
        /** True until the coordinator changes its state for this batch. A batch refused before then is dropped. */
        private boolean mayBeRefused;

        private Timers.Timer patience;
        private ErrorCode refusal = ErrorCode.NONE;
        /**
         * True if the commit timeout has passed, or the batch was postponed. It may still be committed, but its answers
         * have failed.
         */
        private boolean overdue;
        /** True while the batch waits for another attempt. The log has refused this batch or an earlier one. */
        private boolean postponed;

        private Written(Placing batch, List<Held> held, boolean mayBeRefused) {
            this.batch = batch;
            this.held = held;
            this.mayBeRefused = mayBeRefused;
        }

        private List<Held> takeHeld() {
            List<Held> taken = held;
            held = new ArrayList<>();
            return taken;
        }
    }

    /** Gives one batch to the partition's log, or only waits for records that the log already has. */
    @FunctionalInterface
    interface Placing {
        void append(Partition partition, long nowMs, Consumer<AppendReply> to);
    }

    /** @param onRefused called once, with the log's error, when a batch accepted here can never be committed */
    Appends(
            ShardLogs logs,
            Partition partition,
            CoordinatorKind<?, ?, ?> kind,
            CoordinatorMetrics metrics,
            ShardTurn turn,
            Consumer<ErrorCode> onRefused) {
        this.logs = logs;
        this.partition = partition;
        this.compression = kind.compression();
        this.commitTimeoutMs = kind.commitTimeoutMs();
        this.metrics = metrics;
        this.turn = turn;
        this.onRefused = onRefused;
    }

    /**
     * Tells why the records of one decision cannot be written now; {@link ErrorCode#NONE} when they can.
     * {@link ErrorCode#MESSAGE_TOO_LARGE} means that they do not fit into one batch. After any other error, a later
     * attempt may succeed.
     */
    ErrorCode refusal(List<EncodedRecord> records, boolean isDivisible) {
        if (records.isEmpty()) {
            return ErrorCode.NONE;
        }
        if (!isDivisible && !fitIntoOne(records)) {
            return ErrorCode.MESSAGE_TOO_LARGE;
        }
        return postponedFor == ErrorCode.NONE
                ? partition.refusalOfCoordinator(RecordBatch.HEADER_SIZE + size(records), turn.nowMs())
                : postponedFor;
    }

    /** Tells if the records fit into one batch. Compresses them only if they do not fit uncompressed. */
    private boolean fitIntoOne(List<EncodedRecord> records) {
        long sizeMax = RecordBatch.HEADER_SIZE + size(records);
        return sizeMax <= batchBytesMax()
                || (sizeMax <= LogPiece.UNPACKED_BYTES_MAX && packed(records).remaining() <= batchBytesMax());
    }

    private ByteBuffer packed(List<EncodedRecord> records) {
        BatchBuilder batch = newBatch();
        records.forEach(record -> batch.append(turn.nowMs(), record.key(), record.value()));
        return batch.build();
    }

    private int batchBytesMax() {
        return Math.min(
                partition.settings().batches().batchBytesMax(),
                partition.settings().log().segments().bytes());
    }

    private static long size(List<EncodedRecord> records) {
        return records.stream().mapToLong(EncodedRecord::sizeMax).sum();
    }

    /**
     * Queues the records of one decision, to be written at the end of the burst. If they do not fit into the current
     * batch, that batch is written first. If the log refuses that batch for good, this coordinator ends, and the new
     * records are dropped.
     *
     * @param isDivisible whether the records may be spread over several batches
     */
    void add(List<EncodedRecord> records, boolean isDivisible) {
        if (isDivisible) {
            records.forEach(record -> add(List.of(record)));
        } else if (!records.isEmpty()) {
            add(records);
        }
    }

    private void add(List<EncodedRecord> records) {
        long size = size(records);
        if (gathering != null && gatheredBytesMax + size > batchBytesMax()) {
            write();
        }
        if (ended) {
            return;
        }
        if (gathering == null) {
            gathering = newBatch();
            gatheredBytesMax = RecordBatch.HEADER_SIZE;
        }
        for (EncodedRecord record : records) {
            gathering.append(turn.nowMs(), record.key(), record.value());
        }
        gatheredBytesMax += size;
        if (!endOfBurstDue) {
            endOfBurstDue = true;
            turn.atEndOfBurst(this::endBurst);
        }
    }

    /** An empty batch with this coordinator's compression. */
    BatchBuilder newBatch() {
        return new BatchBuilder().compression(compression);
    }

    /**
     * Appends a batch at once, after all records queued before.
     *
     * @return why the batch was not written; {@link ErrorCode#NONE} when it has its place in the log
     */
    ErrorCode place(Placing batch) {
        if (gathering != null) {
            write();
        }
        if (ended) {
            return ErrorCode.NOT_COORDINATOR;
        }
        if (postponedFor != ErrorCode.NONE) {
            return postponedFor;
        }
        Written placed = new Written(batch, new ArrayList<>(), true);
        put(placed);
        placed.mayBeRefused = false;
        return ended ? ErrorCode.NOT_COORDINATOR : placed.refusal;
    }

    /**
     * Holds all answers back until everything that is in the log now is committed. Until then, another broker could
     * become leader without some of the records that were loaded here.
     */
    void awaitLoaded() {
        if (partition.highWatermark() < partition.log().logEndOffset()) {
            put(new Written((to, nowMs, reply) -> to.awaitCommit(reply), new ArrayList<>(), false));
        }
    }

    /** Gives an answer once all earlier records are committed. Fails the answer if the commit takes too long. */
    void hold(Held answer) {
        if (gathering != null) {
            heldForGathering.add(answer);
        } else if (written.isEmpty()) {
            answer.release();
        } else if (written.getLast().overdue) {
            answer.fail(ERROR_WHEN_OVERDUE);
        } else {
            written.getLast().held.add(answer);
        }
    }

    private void endBurst(ShardTurn inTurn) {
        endOfBurstDue = false;
        if (!ended && gathering != null) {
            write();
        }
    }

    private void write() {
        ByteBuffer full = gathering.build();
        Written batch = new Written(
                (to, nowMs, reply) -> to.appendAsCoordinator(full.duplicate(), nowMs, reply), heldForGathering, false);
        gathering = null;
        heldForGathering = new ArrayList<>();
        put(batch);
    }

    private void put(Written batch) {
        written.add(batch);
        batch.patience = turn.timers().at(turn.nowMs() + commitTimeoutMs, nowMs -> giveUpWaiting(batch));
        if (postponedFor == ErrorCode.NONE) {
            give(batch);
        } else {
            postpone(batch, postponedFor);
        }
    }

    private static void giveUpWaiting(Written batch) {
        batch.overdue = true;
        batch.takeHeld().forEach(held -> held.fail(ERROR_WHEN_OVERDUE));
    }

    private void give(Written batch) {
        long placedMs = turn.nowMs();
        logs.failures()
                .guarded(
                        partition,
                        turn,
                        () -> batch.batch.append(
                                partition, placedMs, reply -> settled(batch, reply, turn.nowMs() - placedMs)));
        if (!ended) {
            logs.burst().touch(partition, turn);
        }
    }

    private void settled(Written batch, AppendReply reply, long durationMs) {
        if (ended) {
            return;
        }
        switch (reply) {
            case AppendReply.Acknowledged committed -> {
                written.remove(batch);
                batch.patience.cancel();
                metrics.committed(durationMs);
                batch.takeHeld().forEach(Held::release);
            }
            case AppendReply.Refused refused -> refused(batch, refused.error());
        }
    }

    private void refused(Written batch, ErrorCode error) {
        if (batch.mayBeRefused) {
            written.remove(batch);
            batch.patience.cancel();
            batch.refusal = error;
        } else if (mayPass(error)) {
            postpone(batch, error);
        } else {
            onRefused.accept(error);
        }
    }

    /**
     * Tells if a later attempt may succeed: when replicas are missing or the disk is full, but not when the disk has
     * failed. A failed disk takes the partition offline for good.
     */
    private boolean mayPass(ErrorCode error) {
        return error == ErrorCode.NOT_ENOUGH_REPLICAS
                || (error == ErrorCode.KAFKA_STORAGE_ERROR && partition.isOnline());
    }

    /**
     * Keeps a batch until the next attempt, since the coordinator has already changed its state. Later batches wait,
     * because they build on this one.
     */
    private void postpone(Written batch, ErrorCode error) {
        batch.postponed = true;
        batch.patience.cancel();
        giveUpWaiting(batch);
        if (postponedFor == ErrorCode.NONE) {
            postponedFor = error;
            postponement = turn.timers().at(turn.nowMs() + POSTPONED_MS, nowMs -> tryAgain());
        }
    }

    private void tryAgain() {
        postponedFor = ErrorCode.NONE;
        for (Written batch : List.copyOf(written)) {
            if (!ended && postponedFor == ErrorCode.NONE && batch.postponed) {
                batch.postponed = false;
                give(batch);
            }
        }
    }

    /** Ends all writing. Fails the answers that are still held back, with the error {@code told}. */
    void end(ErrorCode told) {
        ended = true;
        if (postponement != null) {
            postponement.cancel();
        }
        for (Written batch : written) {
            batch.patience.cancel();
            batch.takeHeld().forEach(held -> held.fail(told));
        }
        written.clear();
        gathering = null;
        heldForGathering.forEach(held -> held.fail(told));
        heldForGathering = new ArrayList<>();
    }
}
