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
        // An administrator may set any start offset, so the sum could overflow.
        return Math.max(endOffset, startOffset + Math.min(size, Long.MAX_VALUE - startOffset));
    }

    /** The first available records from an offset on. After the window, they have no end. */
    Span availableFrom(long offset) {
        Map.Entry<Long, Span> next = available.ceilingEntry(offset);
        return next == null
                ? Span.untouched(Math.max(offset, endOffset), Long.MAX_VALUE)
                : next.getValue().within(offset, Long.MAX_VALUE);
    }

    /** The state of one record, from the start offset on. */
    Span at(long offset) {
        return offset < endOffset ? spanAt(offset).within(offset, offset) : Span.untouched(offset, offset);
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

    /** Replaces the state of unfinished records. The end moves to include them, and the start past finished ones. */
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
        cutOut(span.firstOffset(), Math.min(span.lastOffset(), endOffset - 1));
        add(span);
        endOffset = Math.max(endOffset, span.lastOffset() + 1);
        while (startOffset < endOffset && spanAt(startOffset).state().isFinished()) {
            Span finished = spanAt(startOffset);
            remove(finished);
            startOffset = finished.lastOffset() + 1;
        }
    }

    private void cutOut(long firstOffset, long lastOffset) {
        long offset = firstOffset;
        while (offset <= lastOffset) {
            Span old = spanAt(offset);
            Invariant.check(!old.state().isFinished(), "a finished record stays finished");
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
        }
    }

    private void remove(Span span) {
        spans.remove(span.lastOffset());
        counts.merge(span.state(), -span.size(), Long::sum);
        if (span.state() == RecordState.AVAILABLE) {
            available.remove(span.lastOffset());
        } else if (span.hold() != null) {
            held.remove(span);
        }
    }
}
