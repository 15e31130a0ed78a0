package io.ottla.broker.mirror.copy;

import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.mirror.report.PartitionReport;
import io.ottla.broker.mirror.report.StopReason;
import io.ottla.controller.configdef.TopicMirror;
import io.ottla.storage.TopicPartition;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.message.FetchResponse;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The copying of one partition, in one epoch of its leader here. Owned by the partition's shard.
 *
 * <pre>
 *   LOCATE ──the source's start is known──► CHECK ──its records at our end equal ours─► COPY
 *     ▲                └─────────there is no batch to compare──────────────────────────▲ │
 *     └───────────────any error, another leader at the source, a new connection───────────┘
 * </pre>
 */
final class Copy {
    /** A broker that is cut off from the source's controller may answer with a shorter log, or an older topic. */
    private static final long DOUBT_MS = 30_000;

    /** A new leader's guess of the lag counts after this time. The source usually answers sooner. */
    private static final long GUESS_AFTER_MS = 10_000;

    /** With more bytes uncommitted, the copying waits for the mirror's own followers. */
    private static final long UNCOMMITTED_BYTES_MAX = 16 << 20;

    private static final long NONE = -1;

    private enum Step {
        LOCATE,
        CHECK,
        COPY
    }

    final Partition partition;
    final TopicMirror.Source source;

    /** The reason in the topic's keys when this object was made, or empty. */
    final String storedStop;

    /** True if the copy asks for records that are not yet due. It does so only once the mirror holds them back too. */
    final boolean isDelayed;

    /** True if the source's last response had such records, as far as there were any. */
    boolean getsWaiting;

    private final int ownEpoch;
    private final long begunMs;
    private final long lastTimestampMs;
    private final Lag lag;
    private final CopiedBatches batches;
    private final EndGap gap = new EndGap();
    private Step step = Step.LOCATE;
    private String stopped;
    private String fault = "";
    private int failures;

    /** Null while the source's leader is unknown. */
    SourceFetcher fetcher;

    int sourceEpoch;
    private final ToldOffset sourceStart;
    private final ToldOffset toldEnd = new ToldOffset(0);
    private long sourceEnd = NONE;

    /** The mirror's last batch, during the step {@code CHECK}. */
    private RecordBatch last;

    private long outOfRangeOffset = NONE;
    private long doubtedMs = NONE;

    /** The end of the mirror's log when a response last had other records than the mirror. */
    private long differingOffset = NONE;

    private long awaitedOffset;
    private long uncommittedBytes;

    /** @param lastTimestampMs that of the log's last records, or -1 */
    Copy(Partition partition, TopicMirror mirror, long lastTimestampMs, long nowMs) {
        this.partition = partition;
        this.source = mirror.source();
        this.storedStop = stopIn(mirror, partition);
        this.stopped = storedStop;
        this.isDelayed = delays(partition, source);
        this.ownEpoch = partition.leadership().epoch();
        this.begunMs = nowMs;
        this.sourceStart = new ToldOffset(partition.log().logStartOffset());
        this.lastTimestampMs = lastTimestampMs <= nowMs ? lastTimestampMs : NONE;
        this.lag = new Lag(Math.max(source.createdMs(), this.lastTimestampMs));
        this.batches = new CopiedBatches(partition, lag, lastTimestampMs);
    }

    private static String stopIn(TopicMirror mirror, Partition partition) {
        return mirror.stopped().getOrDefault(partition.name().partition(), "");
    }

    /** A source without topic ids is too old for the tagged field. */
    private static boolean delays(Partition partition, TopicMirror.Source source) {
        return partition.settings().deliveryDelayMs() > 0 && !source.topicId().isZero();
    }

    TopicPartition name() {
        return partition.name();
    }

    /** False if a change of the partition needs a new object. */
    boolean fits(Partition now, TopicMirror mirror) {
        return now == partition
                && now.leadership().epoch() == ownEpoch
                && delays(now, source) == isDelayed
                && stopIn(mirror, now).equals(storedStop);
    }

    String stopped() {
        return stopped;
    }

    void stop(StopReason reason) {
        stopped = reason.id();
    }

    /** Goes back to the first step, and returns the number of failures in a row. */
    int fail(String reason) {
        step = Step.LOCATE;
        fault = reason;
        gap.forget();
        return ++failures;
    }

    boolean hasFailedAgain() {
        return failures > 1;
    }

    /** Notes a sign of divergence that an outdated broker could also give. It counts once it has lasted. */
    Optional<Setback> doubt(String sign, long steadyMs) {
        doubtedMs = doubtedMs == NONE ? steadyMs : doubtedMs;
        return steadyMs - doubtedMs < DOUBT_MS ? Setback.fault(sign) : Setback.diverged(sign);
    }

    /** Notes the source's first offset. Unless the copy {@link #isLocated} then, the source is asked once more. */
    Optional<Setback> located(long startOffset, long steadyMs) {
        sourceStart.tell(startOffset);
        if (sourceStart.awaitsConfirmation()) {
            return Optional.empty();
        }
        boolean endsEarlier = outOfRangeOffset >= startOffset;
        outOfRangeOffset = NONE;
        if (endsEarlier) {
            return doubt(
                    "the source's log ends before offset " + partition.log().logEndOffset(), steadyMs);
        }
        Optional<RecordBatch> own = partition.log().search().lastBatch();
        if (partition.log().hasStaged()
                || (own.isEmpty() && partition.log().health().isDamaged())) {
            return Setback.fault(CopiedBatches.UNREADABLE_END);
        }
        own.ifPresent(batch -> batches.recallGap(batch, startOffset));
        last = own.filter(batch -> batch.recordCount() > 0 && batch.lastOffset() >= startOffset)
                .orElse(null);
        step = last == null ? Step.COPY : Step.CHECK;
        return Optional.empty();
    }

    boolean isLocated() {
        return step != Step.LOCATE;
    }

    /** True if only one response has told of a deletion, or of the records that the mirror lacks. */
    boolean awaitsConfirmation() {
        return sourceStart.awaitsConfirmation()
                || (toldEnd.confirmed() <= position() && position() < sourceEnd && toldEnd.awaitsConfirmation());
    }

    /** The offset to fetch. */
    long position() {
        return step == Step.CHECK ? last.lastOffset() : firstLackedOffset();
    }

    /** Takes the source's answer for {@link #position}. */
    Optional<Setback> take(FetchResponse.PartitionData answer, ByteBuffer records, long nowMs) {
        ErrorCode error = ErrorCode.forCode(answer.errorCode());
        if (error != ErrorCode.NONE) {
            outOfRangeOffset = error == ErrorCode.OFFSET_OUT_OF_RANGE ? position() : NONE;
            return Setback.fault("the source responds with " + error);
        }
        return flawOf(answer, position())
                .flatMap(Setback::fault)
                .or(() -> copy(answer, records, nowMs).map(this::confirmed));
    }

    /** Names a number that no source can have sent in a response without an error. */
    private static Optional<String> flawOf(FetchResponse.PartitionData answer, long fetchOffset) {
        if (answer.highWatermark() < 0) {
            return Optional.of("the source sends the impossible high watermark " + answer.highWatermark());
        }
        return answer.logStartOffset() > fetchOffset
                ? Optional.of("the source serves offset " + fetchOffset + ", but says that its log starts at "
                        + answer.logStartOffset())
                : Optional.empty();
    }

    /** A batch with a damaged offset looks like other records. So only the second difference at an offset stops the copy. */
    private Setback confirmed(Setback setback) {
        long endOffset = partition.log().stagedEndOffset();
        if (setback instanceof Setback.Stop stop
                && stop.reason() == StopReason.DIVERGED
                && differingOffset != endOffset) {
            differingOffset = endOffset;
            return new Setback.Fault(stop.detail());
        }
        return setback;
    }

    private Optional<Setback> copy(FetchResponse.PartitionData answer, ByteBuffer records, long nowMs) {
        if (records.hasRemaining() || sourceEnd != answer.highWatermark()) {
            gap.forget();
        }
        sourceEnd = answer.highWatermark();
        toldEnd.tell(sourceEnd);
        uncommittedBytes += records.remaining();
        if (step == Step.CHECK && !records.hasRemaining()) {
            fault = sourceEnd <= last.lastOffset() ? "the source has not committed the mirror's last records" : fault;
            return Optional.empty();
        }
        Optional<Setback> setback = step == Step.CHECK ? batches.compare(last, records) : Optional.empty();
        if (setback.isPresent()) {
            return setback;
        }
        step = Step.COPY;
        doubtedMs = NONE;
        if (records.hasRemaining()) {
            setback = batches.stage(records, sourceStart.confirmed(), sourceEnd, nowMs);
        } else if (sourceStart.confirmed() >= sourceEnd) {
            // A source with records may start within a batch, so only that batch tells how far to skip.
            setback = batches.skipTo(sourceEnd, nowMs);
        }
        // Some sources tell their start only to ListOffsets.
        sourceStart.tell(Math.max(sourceStart.confirmed(), answer.logStartOffset()));
        if (setback.isEmpty() && firstLackedOffset() >= sourceEnd) {
            differingOffset = NONE;
        }
        return noting(setback);
    }

    private Optional<Setback> noting(Optional<Setback> setback) {
        if (setback.isEmpty()) {
            fault = "";
            failures = 0;
        }
        return setback;
    }

    /** True if an answer without records may mean that the source's log ends in a {@linkplain EndGap gap}. */
    boolean mayEndInGap() {
        return isLocated() && position() < sourceEnd && batches.compacts();
    }

    /** Notes an answer that had room for this partition's records, and has none. Returns true if a probe is due. */
    boolean noteEmptyAnswer(long nowMs) {
        return gap.noteEmptyAnswer(nowMs);
    }

    /** The mirror has no record with this timestamp or a later one. */
    long probedTimestampMs() {
        return batches.newestTimestampMs() + 1;
    }

    /**
     * Takes the source's first offset for {@link #probedTimestampMs}, or -1. A filler cannot be taken back, so a gap
     * stays open until a promotion, or until it has lasted. Meanwhile, records that come late are still copied.
     */
    Optional<Setback> probed(long foundOffset, long nowMs) {
        if (foundOffset >= firstLackedOffset()) {
            gap.noteRecordAt(foundOffset);
            return Optional.empty();
        }
        boolean isNewGap = !gap.isCompacted() && firstLackedOffset() < sourceEnd;
        Optional<Setback> refusal = isNewGap ? batches.refusalOfGap(gap.seenMs()) : Optional.empty();
        if (refusal.isPresent()) {
            return refusal;
        }
        step = Step.COPY;
        gap.noteNoRecord();
        boolean isPromoting = partition
                .settings()
                .mirror()
                .filter(mirror -> mirror.state() == TopicMirror.State.PROMOTING)
                .isPresent();
        long deleteRetentionMs = partition.settings().log().compaction().deleteRetentionMs();
        return noting(
                isPromoting || gap.hasLasted(deleteRetentionMs, nowMs)
                        ? batches.skipTo(sourceStart.confirmed(), nowMs).or(() -> batches.closeGap(sourceEnd, nowMs))
                        : Optional.empty());
    }

    private long firstLackedOffset() {
        return Math.max(partition.log().stagedEndOffset(), sourceStart.confirmed());
    }

    /** True while the mirror's disk or followers are too far behind for more records. */
    boolean mustWait() {
        if (partition.highWatermark() >= awaitedOffset) {
            awaitedOffset = partition.log().stagedEndOffset();
            uncommittedBytes = 0;
        }
        return partition.log().hasStaged() || uncommittedBytes > UNCOMMITTED_BYTES_MAX;
    }

    /** Deletes the records that the source has deleted. Returns false if there are none. */
    boolean followStart() {
        long start = Math.min(sourceStart.confirmed(), partition.highWatermark());
        return step == Step.COPY
                && stopped.isEmpty()
                && start > partition.log().logStartOffset()
                && partition.log().advanceLogStartOffset(start);
    }

    /** @param seenMs the time of day at which the last answered request was sent, if that was about this partition */
    PartitionReport report(OptionalLong seenMs, long nowMs) {
        boolean isChecked = step == Step.COPY && failures == 0 && sourceEnd != NONE;
        long gapOffsets = gap.isCompacted() ? Math.max(0, sourceEnd - firstLackedOffset()) : 0;
        if (isChecked && seenMs.isPresent()) {
            long awaitedEnd = gap.isCompacted() ? partition.log().stagedEndOffset() : sourceEnd;
            lag.see(awaitedEnd, seenMs.getAsLong(), partition.highWatermark());
        }
        long lagMs = Math.max(0, nowMs - lag.completeMs());
        long ageMs = Math.abs(nowMs - begunMs);
        return new PartitionReport(
                name(),
                partition.highWatermark(),
                sourceEnd,
                isChecked && stopped.isEmpty() ? Math.max(0, sourceEpoch) : -1,
                ageMs < GUESS_AFTER_MS && sourceEnd == NONE ? Math.min(lagMs, ageMs) : lagMs,
                lag.completeMs() == source.createdMs(),
                isDelayed && getsWaiting,
                lastTimestampMs,
                partition.log().producers().inTransaction().size(),
                batches.missedOffsets(),
                batches.skippedOffsets() + gapOffsets,
                stopped,
                fault.isEmpty() ? causeOfWait() : fault);
    }

    private String causeOfWait() {
        boolean cannotCommit = !partition.isInSyncEnough()
                && partition.highWatermark() < partition.log().logEndOffset();
        return cannotCommit || uncommittedBytes > UNCOMMITTED_BYTES_MAX
                ? "it waits for its own replicas"
                : gap.fault().orElse("");
    }
}
