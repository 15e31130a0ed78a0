package io.ottla.broker.data.share.flight;

import io.ottla.storage.Invariant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The states of the records from the first unfinished one to the last that was in flight. Spans cover it without holes.
 * All records after it are available.
 */
final class Window {
    private static final Comparator<Span> BY_END_OF_HOLD =
            Comparator.<Span>comparingLong(span -> span.hold().untilMs()).thenComparingLong(Span::firstOffset);

    // Both maps are keyed by the last offset, so that the ceiling of an offset is its span, or else the next one.
    private final NavigableMap<Long, Span> spans = new TreeMap<>();
    private final NavigableMap<Long, Span> available = new TreeMap<>();
    private final NavigableSet<Span> held = new TreeSet<>(BY_END_OF_HOLD);
    private final Map<RecordState, Long> counts = new EnumMap<>(RecordState.class);

    private long startOffset;

    /** The offset after the window: {@code startOffset <= endOffset}. */
    private long endOffset;

    private int finishedSpanCount;

    /** Rises with each change. */
    private long version;

    Window(long startOffset) {
        this.startOffset = startOffset;
        this.endOffset = startOffset;
    }

    long startOffset() {
        return startOffset;
    }

    long endOffset() {
        return endOffset;
    }

    int spanCount() {
        return spans.size();
    }

    int finishedSpanCount() {
        return finishedSpanCount;
    }

    long version() {
        return version;
    }

    long count(RecordState state) {
        return counts.getOrDefault(state, 0L);
    }

    long finishedCount() {
        return count(RecordState.ACKNOWLEDGED) + count(RecordState.ARCHIVED);
    }

    /** The first offset that has no room in a window of this size. A window that is larger already keeps its records. */
    long boundFor(int size) {
        return Math.max(endOffset, after(startOffset, size));
    }

    /** Like {@link #boundFor}, but a span of finished records takes the room of one record. */
    long boundWithFinishedAsRanges(int size) {
        return Math.max(endOffset, after(startOffset + finishedCount() - finishedSpanCount, size));
    }

    /** A sum that does not overflow, since an administrator may set any start offset. */
    static long after(long offset, int count) {
        return offset + Math.min(count, Long.MAX_VALUE - offset);
    }

    /** The first available records from an offset on. After the window, they have no end. */
    Span availableFrom(long offset) {
        Map.Entry<Long, Span> next = available.ceilingEntry(offset);
        return next == null
                ? Span.untouched(Math.max(offset, endOffset), Long.MAX_VALUE)
                : next.getValue().within(offset, Long.MAX_VALUE);
    }

    /** A record from the start offset on, and the rest of its span. */
    Span from(long offset) {
        return offset < endOffset
                ? spanAt(offset).within(offset, Long.MAX_VALUE)
                : Span.untouched(offset, Long.MAX_VALUE);
    }

    /** Blocks records that were never in flight. They join those before them, so that a backlog is one span. */
    void block(long firstOffset, long lastOffset) {
        Span before = firstOffset > startOffset && firstOffset <= endOffset ? spanAt(firstOffset - 1) : null;
        boolean joins = before != null && before.state() == RecordState.BLOCKED && before.lot() == null;
        put(Span.untouched(joins ? before.firstOffset() : firstOffset, lastOffset)
                .as(RecordState.BLOCKED));
    }

    /** Returns finished records together with their finished neighbours. */
    Span withNeighbours(Span finished) {
        Span joined = finished;
        while (isFinishedAt(joined.firstOffset() - 1)) {
            joined = joined.joining(spanAt(joined.firstOffset() - 1));
        }
        while (isFinishedAt(joined.lastOffset() + 1)) {
            joined = joined.joining(spanAt(joined.lastOffset() + 1));
        }
        return joined;
    }

    private boolean isFinishedAt(long offset) {
        return offset >= startOffset
                && offset < endOffset
                && spanAt(offset).state().isFinished();
    }

    /** A copy of the spans in a range, cut to fit it. */
    List<Span> between(long firstOffset, long lastOffset) {
        List<Span> found = new ArrayList<>();
        long offset = Math.max(firstOffset, startOffset);
        while (offset <= lastOffset && offset < endOffset) {
            Span span = spanAt(offset);
            found.add(span.within(offset, lastOffset));
            offset = span.lastOffset() + 1;
        }
        return found;
    }

    List<Span> lockedBy(String memberId) {
        return held.stream().filter(span -> span.isLockedBy(memberId)).toList();
    }

    /** The time at which the hold of {@link #firstHeld} ends; {@link SharePartition#NEVER} without holds. */
    long nextDeadlineMs() {
        return held.isEmpty() ? SharePartition.NEVER : firstHeld().hold().untilMs();
    }

    Span firstHeld() {
        return held.first();
    }

    /** Replaces the state of records. The end moves to include them, and the start past finished ones. */
    void put(Span span) {
        Invariant.check(
                span.firstOffset() >= startOffset,
                "only records from the start offset on change",
                span.firstOffset(),
                startOffset);
        version++;
        if (span.firstOffset() > endOffset) {
            add(Span.untouched(endOffset, span.firstOffset() - 1));
        }
        cutOut(span);
        add(span);
        endOffset = Math.max(endOffset, span.lastOffset() + 1);
        while (startOffset < endOffset && spanAt(startOffset).state().isFinished()) {
            Span finished = spanAt(startOffset);
            remove(finished);
            startOffset = finished.lastOffset() + 1;
        }
    }

    private void cutOut(Span next) {
        long firstOffset = next.firstOffset();
        long lastOffset = Math.min(next.lastOffset(), endOffset - 1);
        long offset = firstOffset;
        while (offset <= lastOffset) {
            Span old = spanAt(offset);
            Invariant.check(!old.state().isFinished() || next.state().isFinished(), "a finished record stays finished");
            remove(old);
            if (old.firstOffset() < firstOffset) {
                add(old.within(old.firstOffset(), firstOffset - 1));
            }
            if (old.lastOffset() > lastOffset) {
                add(old.within(lastOffset + 1, old.lastOffset()));
            }
            offset = old.lastOffset() + 1;
        }
    }

    private Span spanAt(long offset) {
        return spans.ceilingEntry(offset).getValue();
    }

    private void add(Span span) {
        spans.put(span.lastOffset(), span);
        counts.merge(span.state(), span.size(), Long::sum);
        if (span.state() == RecordState.AVAILABLE) {
            available.put(span.lastOffset(), span);
        } else if (span.hold() != null) {
            held.add(span);
        } else if (span.state().isFinished()) {
            finishedSpanCount++;
        }
    }

    private void remove(Span span) {
        spans.remove(span.lastOffset());
        counts.merge(span.state(), -span.size(), Long::sum);
        if (span.state() == RecordState.AVAILABLE) {
            available.remove(span.lastOffset());
        } else if (span.hold() != null) {
            held.remove(span);
        } else if (span.state().isFinished()) {
            finishedSpanCount--;
        }
    }
}
