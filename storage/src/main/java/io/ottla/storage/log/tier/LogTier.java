package io.ottla.storage.log.tier;

import io.ottla.storage.epoch.EpochEntry;
import io.ottla.storage.log.LogPast;
import io.ottla.storage.log.cut.LogRetention;
import io.ottla.storage.log.state.LogGuard;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.LogState;
import io.ottla.storage.log.state.ProducerReplay;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.retention.Arrivals;
import io.ottla.storage.segment.LogSegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The side of a log that tiered storage uses. Used by the log's thread.
 *
 * <pre>
 *   logStartOffset        localStartOffset        tieredOffset        logEndOffset
 *   └─── in the bucket only ───┴─── in both tiers ───┴─── on disk only ───┘
 * </pre>
 *
 * <p>The leader epochs reach back to the log's start. Reads and searches of the log see only the records on disk.
 */
public final class LogTier {
    public static final long UNKNOWN = LogOffsets.TIERED_OFFSET_UNKNOWN;

    /** Each segment may cost a read of its time index. Later rounds find the others. */
    private static final int EXPIRED_SEGMENTS_MAX = 4_096;

    private final LogState log;
    private final Segments segments;
    private final LogOffsets offsets;
    private final LogGuard guard;

    public LogTier(LogState log, LogGuard guard) {
        this.log = log;
        this.segments = log.segments();
        this.offsets = log.offsets();
        this.guard = guard;
    }

    /** Marks the log's start even without tiering, since that may be turned on while the broker is down. */
    public void expectTiering() {
        log.markFiles().expectTiering();
    }

    /** The first offset on disk. Without tiering, this is the log's start. */
    public long localStartOffset() {
        return offsets.localStartOffset();
    }

    /** True if the log's first records are in the bucket only. */
    public boolean hasRemotePart() {
        return offsets.hasRemotePart();
    }

    /** The records on disk below this offset are in the bucket too. {@link #UNKNOWN} after a start or a truncation. */
    public long tieredOffset() {
        return offsets.tieredOffset();
    }

    /** Allows retention to delete the segments below {@code offset} from the disk. */
    public void setTieredOffset(long offset) {
        offsets.setTieredOffset(offset);
    }

    /** The offset up to which retention would free the disk if all closed segments were uploaded. */
    public long expiredOffset(long nowMs) {
        int count = guard.read(() -> LogRetention.expiredLocally(log, EXPIRED_SEGMENTS_MAX, nowMs));
        return Math.max(
                offsets.logStartOffset(),
                segments.get(Math.min(count, segments.count() - 1)).baseOffset());
    }

    /** The closed segments that end above {@code offset}, oldest first. */
    public List<ClosedSegment> closedFrom(long offset) {
        return guard.runRepeatable("reading", () -> {
            List<ClosedSegment> closed = new ArrayList<>();
            for (int i = Math.max(0, segments.floor(offset)); i < segments.count() - 1; i++) {
                LogSegment segment = segments.get(i);
                long endOffset = offsets.endOfSegment(i);
                long newestMs = segment.newestMs();
                long arrivedMs = log.marks().arrivals().timeMsAt(endOffset - 1);
                closed.add(new ClosedSegment(
                        segment.baseOffset(),
                        endOffset,
                        segment.sizeBytes(),
                        newestMs,
                        arrivedMs > newestMs ? arrivedMs : Arrivals.NO_TIME));
            }
            return closed;
        });
    }

    /** The files of a closed segment. Empty until it is flushed, its transactions have ended, and it awaits no repair. */
    public Optional<SegmentUpload> upload(long baseOffset) {
        int index = segments.floor(baseOffset);
        if (index < 0 || index == segments.count() - 1 || segments.get(index).baseOffset() != baseOffset) {
            return Optional.empty();
        }
        long endOffset = offsets.endOfSegment(index);
        if (endOffset <= offsets.logStartOffset()
                || endOffset > Math.min(guard.lastStableOffset(), offsets.recoveryPoint())
                || log.health().mayLackRecords(baseOffset, endOffset)) {
            return Optional.empty();
        }
        return Optional.of(new SegmentUpload(
                log.folder().disk(), log.folder().path(), segments.get(index).facts(), pastBefore(endOffset)));
    }

    /** Describes the records that are in the bucket only; empty if there are none. */
    public Optional<LogPast> past() {
        return hasRemotePart() ? Optional.of(pastBefore(localStartOffset())) : Optional.empty();
    }

    private LogPast pastBefore(long offset) {
        return new LogPast(
                offsets.logStartOffset(),
                offset,
                log.epochs().entries(),
                guard.runRepeatable("reading", () -> ProducerReplay.stateAt(log, offset)));
    }

    /** Adds the entries that come before all known epochs. A log that has lost its file of epochs lacks them. */
    public void addEarlierEpochs(List<EpochEntry> earlier) {
        log.epochs().prepend(earlier);
        log.epochs().startAt(offsets.logStartOffset());
        log.unflushed().noteLogChanged();
    }
}
