package io.ottla.broker.cli.backup.save;

import io.ottla.broker.cli.backup.format.Overrun;
import io.ottla.broker.cli.backup.format.SavedLog;
import io.ottla.broker.cli.backup.format.TopicFacts;
import io.ottla.broker.mirror.transfer.Leaders;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.BatchCursor;
import io.ottla.wire.batch.LegacyBatch;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.io.MalformedMessage;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Brings the {@link Copy} of one partition up to date, in one run. It takes the answers that {@link Copier} gets. Pure.
 *
 * <pre>
 *   LOCATE ──start──► MARK ──high watermark──► CHECK ──the last batch is equal──► COPY ──► DONE
 *     ▲                ▲                         ▲──────────────any error───────────┤
 *     │                └──────────────────────────────────another leader────────────┤
 *     └──────────────────────the offset is out of range, or the copy begins anew────┘
 * </pre>
 */
final class LogTask {
    /** After so many, the copy goes on as a consumer would. Its log takes too long to read. */
    private static final int RESTARTS_FOR_AGE_MAX = 3;

    private static final int RESTARTS_MAX = 10;
    private static final int EMPTY_ANSWERS_MIN = 3;
    private static final String USUAL_DELETE_RETENTION_MS = "86400000";

    enum Step {
        LOCATE,
        MARK,
        CHECK,
        COPY,
        DONE,
        FAILED
    }

    /** The batches that an answer has added to a copy. */
    record Taken(long copy, long fromOffset, long toOffset, List<ByteBuffer> batches) {}

    final TopicFacts topic;
    final TopicPartition name;

    private final Tally tally;
    private Copy copy;
    private Step step = Step.LOCATE;
    private Leaders.Leader leader = new Leaders.Leader(-1, PartitionReads.ANY_EPOCH);
    private String fault = "";
    private Set<Long> undecidedProducers = Set.of();
    private long markOffset;
    private long markMs;

    /** The run's first mark, and the time by which the leader had told it; -1 before. */
    private long firstMarkOffset = -1;

    private long firstMarkMs;

    /** The time by which all records that this run has taken were written; 0 if it took none. */
    private long writtenByMs;

    /** The mark, or a later offset below which compaction has kept the newer values of the keys. */
    private long goalOffset;

    /** The end of a log that has no records in its last offsets; 0 for any other. */
    private long gapEndOffset;

    private int emptyAnswers;
    private long emptySinceMs;
    private int restarts;

    /** The base offset of the last batch that was left for the next response to confirm; -1 if there is none. */
    private long doubtedOffset = -1;

    LogTask(TopicFacts topic, int partition, Optional<SavedLog> saved, Tally tally) {
        this.topic = topic;
        this.name = new TopicPartition(topic.name(), partition);
        this.tally = tally;
        this.copy = saved.map(Copy::new).orElseGet(() -> tally.newCopy(0));
    }

    Step step() {
        return step;
    }

    boolean isOver() {
        return step == Step.DONE || step == Step.FAILED;
    }

    boolean fetches() {
        return step == Step.CHECK || step == Step.COPY;
    }

    boolean compacts() {
        return topic.hasCleanupPolicy("compact");
    }

    Leaders.Leader leader() {
        return leader;
    }

    String fault() {
        return fault;
    }

    long offsetsLeft() {
        return Math.max(0, goalOffset - endOffset());
    }

    long fetchOffset() {
        return copy.nextOffset() - (step == Step.CHECK ? 1 : 0);
    }

    SavedLog toSaved() {
        return copy.toSaved(endOffset());
    }

    private long endOffset() {
        return Math.max(copy.nextOffset(), gapEndOffset);
    }

    void beginPass() {
        backTo(Step.LOCATE);
    }

    /** Returns false if the partition has to wait for another leader. */
    boolean follow(Optional<Leaders.Leader> found) {
        if (found.isEmpty()) {
            setBack("it has no leader");
            return false;
        }
        if (hasEpochs(found.get()) && found.get().epoch() < copy.leaderEpoch()) {
            setBack("its leader epoch has gone back; if the cluster was rolled back, use --full");
            return false;
        }
        if (!found.get().equals(leader)) {
            leader = found.get();
            backTo(Step.MARK);
        }
        return true;
    }

    /** Without an id, a topic that was created again repeats its epochs. */
    private boolean hasEpochs(Leaders.Leader of) {
        return !topic.id().isZero() && of.epoch() >= 0;
    }

    private boolean isSameLeader() {
        return hasEpochs(leader) && leader.epoch() == copy.leaderEpoch();
    }

    /** Takes the log's start. */
    void located(long startOffset) {
        if (startOffset > copy.startOffset()) {
            boolean wasSaved = !copy.isEmpty() || copy.leaderEpoch() >= 0;
            tally.startMoved(name, wasSaved ? Math.max(0, startOffset - copy.nextOffset()) : 0);
        }
        if (copy.isEmpty() ? startOffset != copy.startOffset() : startOffset >= copy.nextOffset()) {
            copy = tally.newCopy(startOffset);
        }
        copy.advanceStartTo(startOffset);
        step = Step.MARK;
    }

    /** @param undecided the producers that had asked for no commit before the question */
    void marked(long highWatermark, long askedMs, Set<Long> undecided) {
        markOffset = highWatermark;
        goalOffset = highWatermark;
        markMs = askedMs;
        undecidedProducers = undecided;
        gapEndOffset = 0;
        step = Step.CHECK;
        if (highWatermark < copy.nextOffset()) {
            beginAnew(Remark.DIVERGED);
        } else if (copy.isEmpty() || (highWatermark == copy.nextOffset() && isSameLeader())) {
            confirm();
        }
    }

    /** Notes the time of the answer for {@link #marked}. */
    void markArrived(long nowMs) {
        if (firstMarkOffset < 0) {
            firstMarkOffset = markOffset;
            firstMarkMs = nowMs;
        }
    }

    long writtenByMs() {
        return writtenByMs;
    }

    /** True if the run has gone on beyond its first mark, and took records there long after it. */
    boolean hasLateRecords() {
        return writtenByMs - firstMarkMs > Overrun.USUAL_MS;
    }

    private void confirm() {
        copy.confirmIn(leader.epoch());
        step = Step.COPY;
        endIfComplete();
    }

    private void endIfComplete() {
        if (offsetsLeft() > 0) {
            fault = "its leader sends no further records";
            return;
        }
        var awaited = copy.openTransactions().stream()
                .filter(open -> open.firstOffset() < markOffset && !undecidedProducers.contains(open.producerId()))
                .findFirst();
        if (awaited.isPresent()) {
            fault = "the transaction from offset " + awaited.get().firstOffset() + " does not end";
        } else {
            copy.caughtUpWith(markMs);
            step = Step.DONE;
            if (copy.mayLackTombstones()) {
                tally.remark(Remark.SLOW, name);
            }
        }
    }

    /** Takes a successful answer for {@link #fetchOffset}. */
    Optional<Taken> take(FetchResponse.PartitionData answer, ByteBuffer records, long askedMs, long nowMs) {
        Copy taker = copy;
        boolean isFirstAnswer = copy.isEmpty();
        long fromOffset = copy.nextOffset();
        List<ByteBuffer> batches = new ArrayList<>();
        boolean followsTaken = false;
        try {
            for (BatchCursor cursor = new BatchCursor(records); fetches() && cursor.advance(); ) {
                RecordBatch batch = checked(cursor.batch(), answer.highWatermark());
                boolean isNext = isNext(batch);
                if (isNext && doubts(batch, followsTaken && endsBeforeNext(batch, records, cursor.remaining()))) {
                    break;
                }
                followsTaken = isNext && passesGapBefore(batch, answer.highWatermark(), isFirstAnswer, nowMs);
                if (followsTaken) {
                    // A log may start within a batch.
                    fromOffset = Math.min(fromOffset, batch.baseOffset());
                    batches.add(batch.bytes());
                    copy.add(batch, askedMs);
                    if (!batch.isControl()) {
                        writtenByMs = Math.max(writtenByMs, batch.baseOffset() < firstMarkOffset ? firstMarkMs : nowMs);
                    }
                    endIfComplete();
                }
            }
        } catch (MalformedMessage damage) {
            setBack("its batch at offset " + fetchOffset() + " is damaged: " + damage.getMessage());
        }
        if (step == Step.COPY
                && endOffset() >= answer.highWatermark()
                && answer.lastStableOffset() <= answer.highWatermark()
                && answer.lastStableOffset() > answer.logStartOffset()) {
            copy.settleBelow(answer.lastStableOffset());
            endIfComplete();
        }
        return batches.isEmpty()
                ? Optional.empty()
                : Optional.of(new Taken(taker.number, fromOffset, taker.nextOffset(), batches));
    }

    private static RecordBatch checked(RecordBatch stored, long highWatermark) {
        RecordBatch batch = LegacyBatch.upgraded(stored);
        if (!batch.isCrcValid() || batch.nextOffset() > highWatermark) {
            throw new MalformedMessage("its CRC or its offset is wrong");
        }
        return batch;
    }

    private static boolean endsBeforeNext(RecordBatch batch, ByteBuffer records, int bytesAfter) {
        return bytesAfter >= Long.BYTES && batch.nextOffset() <= records.getLong(records.limit() - bytesAfter);
    }

    /**
     * True if a batch must wait for a second response. The CRC leaves out the offset, so a gap in a log without
     * compaction may be damage from the network.
     *
     * @param fitsNeighbours true if the batches before and after this batch leave room for it
     */
    private boolean doubts(RecordBatch batch, boolean fitsNeighbours) {
        long offset = batch.baseOffset();
        if (compacts() || offset <= copy.nextOffset() || fitsNeighbours || offset == doubtedOffset) {
            return false;
        }
        doubtedOffset = offset;
        return true;
    }

    /** Compares a batch with the copy's end. Returns true if it is new, and continues the copy. */
    private boolean isNext(RecordBatch batch) {
        emptyAnswers = 0;
        if (batch.nextOffset() <= fetchOffset()) {
            return false;
        }
        boolean overlaps =
                !copy.isEmpty() && batch.baseOffset() < copy.nextOffset() && batch.nextOffset() > copy.nextOffset();
        if (overlaps) {
            beginAnew(Remark.DIVERGED);
        } else if (step == Step.CHECK) {
            conclude(copy.endsWith(batch));
        }
        return step == Step.COPY && batch.nextOffset() > copy.nextOffset();
    }

    /** Ends the step {@code CHECK}. Compaction may change the last batch, but one leader never replaces it. */
    private void conclude(boolean isEqual) {
        if (isEqual || (compacts() && isSameLeader())) {
            confirm();
        } else {
            beginAnew(compacts() ? Remark.COMPACTED : Remark.DIVERGED);
        }
    }

    private boolean passesGapBefore(RecordBatch batch, long highWatermark, boolean isFirstAnswer, long nowMs) {
        if (!compacts()
                || batch.nextOffset() - Math.min(copy.nextOffset(), batch.baseOffset()) <= batch.recordCount()) {
            return true;
        }
        // A record is gone in favour of one that may lie after the mark.
        goalOffset = Math.max(goalOffset, highWatermark);
        return isFirstAnswer || passesGap(nowMs);
    }

    private boolean passesGap(long nowMs) {
        if (!copy.isStale(Long.parseLong(topic.valueOf("delete.retention.ms", USUAL_DELETE_RETENTION_MS)), nowMs)) {
            return true;
        }
        if (restarts >= RESTARTS_FOR_AGE_MAX) {
            copy.notePassedLateGap();
            return true;
        }
        beginAnew(Remark.COMPACTED);
        return false;
    }

    /**
     * Notes an answer that had room for records, and has none. Before Kafka 4.0, a compacted log can end in a gap. The
     * next run asks for these offsets again.
     */
    void noteEmptyAnswer(long highWatermark, long doubtMs, long nowMs) {
        if (!fetches() || !compacts() || highWatermark < goalOffset || highWatermark <= fetchOffset()) {
            return;
        }
        emptySinceMs = emptyAnswers++ == 0 ? nowMs : emptySinceMs;
        if (emptyAnswers < EMPTY_ANSWERS_MIN || nowMs - emptySinceMs < doubtMs) {
            return;
        }
        if (step == Step.CHECK) {
            conclude(false);
        } else if (passesGap(nowMs)) {
            gapEndOffset = highWatermark;
            tally.remark(Remark.END_GAP, name);
            endIfComplete();
        }
    }

    /** Drops the copy. Older points keep its extents. */
    void beginAnew(Remark reason) {
        if (++restarts > RESTARTS_MAX) {
            fault = "its leader sends other batches each time";
            giveUp();
            return;
        }
        tally.remark(reason, name);
        copy = tally.newCopy(copy.startOffset());
        gapEndOffset = 0;
        backTo(Step.LOCATE);
    }

    void refused(ErrorCode error) {
        setBack("its leader responds with " + error);
        if (error == ErrorCode.OFFSET_OUT_OF_RANGE) {
            backTo(Step.LOCATE);
        } else if (error == ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
            giveUp();
        }
    }

    void setBack(String reason) {
        if (!isOver()) {
            fault = reason;
            backTo(copy.isEmpty() ? Step.MARK : Step.CHECK);
        }
    }

    void giveUp() {
        step = Step.FAILED;
    }

    private void backTo(Step earlier) {
        emptyAnswers = 0;
        if (step != Step.FAILED && earlier.compareTo(step) < 0) {
            step = earlier;
        }
    }
}
