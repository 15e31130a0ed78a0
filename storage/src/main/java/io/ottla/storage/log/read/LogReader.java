package io.ottla.storage.log.read;

import io.ottla.storage.log.OffsetRange;
import io.ottla.storage.log.Rebuild;
import io.ottla.storage.log.environment.LastWrites;
import io.ottla.storage.log.state.LogHealth;
import io.ottla.storage.log.state.LogOffsets;
import io.ottla.storage.log.state.ReadCache;
import io.ottla.storage.log.state.Segments;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.BatchPlace;
import io.ottla.storage.segment.LogSegment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the ranges of files that hold the records for a read. Used by the thread that owns the log. */
public final class LogReader {
    private final Segments segments;
    private final LogOffsets offsets;
    private final LogHealth health;
    private final ReadCache readCache;

    // The file position of the last read's upper bound. Many reads share a bound, for example the high watermark.
    private long knownBound = -1;
    private LogSegment knownBoundSegment;
    private int knownBoundPosition;

    public LogReader(Segments segments, LogOffsets offsets, LogHealth health, ReadCache readCache) {
        this.segments = segments;
        this.offsets = offsets;
        this.health = health;
        this.readCache = readCache;
    }

    public ReadResult read(long startOffset, int maxBytes, AtLeast atLeast, long upperBoundOffset) throws IOException {
        if (startOffset < offsets.localStartOffset() || startOffset > offsets.logEndOffset()) {
            return new ReadResult.OffsetOutOfRange(startOffset, offsets.localStartOffset(), offsets.logEndOffset());
        }
        long bound = Math.min(upperBoundOffset, offsets.logEndOffset());
        int index = segments.floor(startOffset);
        while (startOffset < bound
                && index < segments.count()
                && segments.get(index).baseOffset() < bound) {
            LogSegment segment = segments.get(index);
            Optional<BatchPlace> first = segment.find(startOffset);
            if (first.isPresent()) {
                segments.active().expectReaders();
                readCache.noteReader();
                return slice(segment, index, first.get(), maxBytes, atLeast, bound);
            }
            // Compaction or a truncation has removed the rest of this segment's records.
            index++;
        }
        LogSegment active = segments.active();
        return LogSlice.empty(active.baseOffset(), active.sizeBytes());
    }

    private LogSlice slice(LogSegment segment, int index, BatchPlace first, int maxBytes, AtLeast atLeast, long bound)
            throws IOException {
        int end = boundPosition(segment, index, bound);
        int firstBytes = first.endPosition() - first.position();
        int allowed = Math.max(0, maxBytes);
        if (allowed < firstBytes) {
            allowed = atLeast == AtLeast.ONE_BATCH ? firstBytes : 0;
        }
        int length = Math.min(end - first.position(), allowed);
        if (length <= 0) {
            return LogSlice.empty(segment.baseOffset(), first.position());
        }
        boolean followed =
                index + 1 < segments.count() && segments.get(index + 1).baseOffset() < bound;
        LastWrites.Copy copy = readCache.copyOf(segment, first.position(), length);
        return new LogSlice(segment.pinLog(), copy, segment.baseOffset(), first.position(), length, followed);
    }

    private int boundPosition(LogSegment segment, int index, long bound) throws IOException {
        boolean endsLater =
                index + 1 < segments.count() && segments.get(index + 1).baseOffset() <= bound;
        if (endsLater || bound == offsets.logEndOffset()) {
            return segment.sizeBytes();
        }
        if (bound != knownBound || segment != knownBoundSegment) {
            knownBoundPosition = segment.positionOf(bound);
            knownBound = bound;
            knownBoundSegment = segment;
        }
        return knownBoundPosition;
    }

    /** Forgets the file position of the last upper bound. Called when the files have changed. */
    public void forget() {
        knownBound = -1;
        knownBoundSegment = null;
    }

    public List<AbortedTransaction> abortedIn(long startOffset, LogSlice slice) throws IOException {
        int index = segments.floor(slice.segmentBaseOffset());
        if (slice.isEmpty() || index < 0 || segments.get(index).baseOffset() != slice.segmentBaseOffset()) {
            return List.of();
        }
        return aborted(startOffset, boundOf(slice, index));
    }

    /** All offsets of a slice of the segment at {@code index} are lower than the result. */
    private long boundOf(LogSlice slice, int index) throws IOException {
        return segments.get(index)
                .offsetBoundAt(slice.position() + slice.sizeInBytes())
                .orElse(offsets.endOfSegment(index));
    }

    public boolean mayLackMarker(long startOffset, LogSlice slice) throws IOException {
        boolean isDoubtful = startOffset
                        < health.rebuild().map(Rebuild::nextOffset).orElse(0L)
                || health.doubtedGaps().stream().anyMatch(gap -> gap.toOffset() > startOffset)
                || health.damage().stream().anyMatch(range -> range.toOffset() > startOffset && endsSegment(range));
        if (slice.isEmpty() || !isDoubtful) {
            return false;
        }
        int index = segments.floor(slice.segmentBaseOffset());
        Set<Long> openProducers = new HashSet<>();
        segments.get(index).forEachBatch(startOffset, boundOf(slice, index), (in, batch, position) -> {
            if (batch.isControl()) {
                openProducers.remove(batch.producerId());
            } else if (batch.isTransactional()) {
                openProducers.add(batch.producerId());
            }
        });
        return !openProducers.isEmpty();
    }

    /** True if the damage may be a missing or shortened segment. Other damage leaves the transaction index whole. */
    private boolean endsSegment(OffsetRange damage) {
        return damage.toOffset() >= offsets.endOfSegment(segments.floor(damage.fromOffset()));
    }

    public List<AbortedTransaction> aborted(long fromOffset, long toOffset) throws IOException {
        List<AbortedTransaction> found = new ArrayList<>();
        boolean complete = false;
        for (int i = Math.max(0, segments.floor(fromOffset));
                i < segments.count() && !complete;
                i = segments.nextWithAborted(i)) {
            complete = segments.get(i).collectAborted(fromOffset, toOffset, found);
        }
        return found;
    }
}
