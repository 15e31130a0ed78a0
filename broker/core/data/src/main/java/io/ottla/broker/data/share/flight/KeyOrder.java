package io.ottla.broker.data.share.flight;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Keeps the records of each key in a {@link KeyLine}, and all but the first of a line {@link RecordState#BLOCKED}. A
 * record leaves its line when it is finished and that is stored. Before that, the next leader would deliver it again.
 *
 * <p>Offsets without records are archived. After a waiting record, they wait with it: otherwise each marker of a
 * transaction in a backlog would be a range of the stored state.
 */
final class KeyOrder {
    /** So many runs take the heap of one span. */
    private static final int RUNS_IN_SPAN = 5;

    /** A key counts as hot if one in so many of the known records waits for it. */
    private static final int HOT_ONE_IN = 10;

    private final Window window;
    private final BiConsumer<Long, Long> missing;
    private final Map<RecordKey, KeyLine> lines = new HashMap<>();

    /** The line of each open record; null for a record without a key. */
    private final NavigableMap<Long, KeyLine> open = new TreeMap<>();

    /** The first offsets of ranges that were finished without being open, until that is stored. */
    private final NavigableSet<Long> unstored = new TreeSet<>();

    /** The line of the last record that began to wait; null before the first. */
    private KeyLine lastWaiting;

    private long readEndOffset;
    private int waitingCount;
    private int runCount;

    /** @param missing gets the first and last offset of each range without records */
    KeyOrder(Window window, BiConsumer<Long, Long> missing) {
        this.window = window;
        this.missing = missing;
    }

    /** No record below this offset is both unfinished and unread. */
    long endOffset() {
        long offset = Math.max(readEndOffset, window.startOffset());
        Span span = window.from(offset);
        return span.state().isFinished() ? span.lastOffset() + 1 : offset;
    }

    /** Records from this offset on must not be delivered. */
    long boundOffset(ShareLimits limits) {
        // A later record may follow an unstored one of its key, and no line would tell.
        long ordered = unstored.isEmpty() ? endOffset() : Math.max(unstored.first(), window.startOffset());
        return Math.min(Math.min(ordered, endOffset()), reachOffset(limits));
    }

    /** While the stored state has too many ranges, only the oldest offsets are served. Their end removes ranges. */
    private long reachOffset(ShareLimits limits) {
        return window.finishedSpanCount() < limits.lookahead().rangesMax()
                ? Long.MAX_VALUE
                : Window.after(window.startOffset(), limits.recordLocksMax());
    }

    /** Keys are wanted up to this offset. Waiting records give up their room when nothing else is left for a member. */
    long roomEndOffset(ShareLimits limits) {
        int room = limits.recordLocksMax() - size();
        if (room <= 0 && window.availableFrom(window.startOffset()).firstOffset() >= endOffset()) {
            room = Math.min(
                    limits.recordLocksMax() - open.size(), limits.lookahead().recordsMax() - waitingCount);
        }
        return Math.min(Window.after(endOffset(), Math.max(0, room)), reachOffset(limits));
    }

    /** The number of records that were read, and whose end is not stored. */
    int size() {
        return open.size() + waitingCount;
    }

    /** The heap in use, as a number of spans. */
    int spanCount() {
        return open.size() + runCount / RUNS_IN_SPAN;
    }

    /** Puts records into their lines. Keys that do not join the known ones are ignored. */
    void add(Keys read) {
        long next = endOffset();
        if (read.firstOffset() > next || read.endOffset() <= next) {
            return;
        }
        readEndOffset = read.endOffset();
        for (Keys.Entry record : read.records()) {
            if (record.offset() >= next) {
                addGap(next, record.offset());
                join(record.offset(), record.key());
                next = record.offset() + 1;
            }
        }
        addGap(next, read.endOffset());
    }

    private void addGap(long firstOffset, long endOffset) {
        if (firstOffset >= endOffset) {
            return;
        }
        if (isUntouched(firstOffset, endOffset - 1)
                && lastWaiting != null
                && lastWaiting.addGap(firstOffset, endOffset)) {
            window.block(firstOffset, endOffset - 1);
        } else {
            missing.accept(firstOffset, endOffset - 1);
        }
    }

    private void join(long offset, RecordKey key) {
        if (isFinished(offset)) {
            return;
        }
        KeyLine line = key == null ? null : lines.computeIfAbsent(key, KeyLine::new);
        if (line == null) {
            open.put(offset, null);
        } else if (line.open().isEmpty() || !isUntouched(offset, offset)) {
            open(offset, line);
            block(offset, line);
        } else {
            runCount -= line.runCount();
            line.addWaiting(offset);
            runCount += line.runCount();
            waitingCount++;
            lastWaiting = line;
            window.block(offset, offset);
        }
    }

    private void open(long offset, KeyLine line) {
        open.put(offset, line);
        line.open().add(offset);
    }

    /** Blocks records that have become available, unless they are first. Only those from before the order are not. */
    void noteAvailable(Span span) {
        openIn(span).forEach(this::block);
    }

    private void block(long offset, KeyLine line) {
        if (line != null && line.open().first() < offset) {
            change(offset, offset, RecordState.AVAILABLE, RecordState.BLOCKED);
        }
    }

    /** Notes records that are about to be finished. They may be unread, or deleted from the log while they wait. */
    void noteFinishing(Span span) {
        if (span.lastOffset() >= readEndOffset
                || window.from(span.firstOffset()).state() == RecordState.BLOCKED) {
            unstored.add(span.firstOffset());
        }
    }

    /** Takes the finished records among stored changes out of their lines, and frees those after them. */
    void noteStored(List<Span> changes) {
        for (Span span : changes) {
            if (span.state().isFinished()) {
                unstored.subSet(span.firstOffset(), true, span.lastOffset(), true)
                        .clear();
                List.copyOf(openIn(span).keySet()).forEach(this::leave);
            }
        }
    }

    private void leave(long offset) {
        KeyLine line = open.remove(offset);
        if (line == null) {
            return;
        }
        line.open().remove(offset);
        runCount -= line.runCount();
        while (line.startsWithWaiting()) {
            openFirstWaiting(line);
        }
        runCount += line.runCount();
        if (line.open().isEmpty()) {
            lines.remove(line.key());
        } else {
            change(line.open().first(), line.open().first(), RecordState.BLOCKED, RecordState.AVAILABLE);
        }
    }

    private void openFirstWaiting(KeyLine line) {
        KeyLine.Run record = line.takeWaiting();
        waitingCount--;
        if (!isFinished(record.firstOffset())) {
            open(record.firstOffset(), line);
        }
        if (record.lastOffset() + 1 < record.endOffset()) {
            change(record.lastOffset() + 1, record.endOffset() - 1, RecordState.BLOCKED, RecordState.AVAILABLE);
            missing.accept(record.lastOffset() + 1, record.endOffset() - 1);
        }
    }

    /** Frees all records, since the group no longer keeps the order. */
    void end() {
        change(window.startOffset(), window.endOffset() - 1, RecordState.BLOCKED, RecordState.AVAILABLE);
    }

    /** The backlog of a key, if a large part of the known records waits for it. */
    Optional<KeyBacklog> backlogIfHot(RecordKey key) {
        return Optional.ofNullable(lines.get(key)).filter(this::isHot).map(KeyLine::backlog);
    }

    /** The oldest backlog among those of hot keys. */
    Optional<KeyBacklog> oldestHotBacklog() {
        return lines.values().stream()
                .filter(this::isHot)
                .map(KeyLine::backlog)
                .min(Comparator.comparingLong(KeyBacklog::offset));
    }

    private boolean isHot(KeyLine line) {
        return line.waitingCount() > size() / HOT_ONE_IN;
    }

    private Map<Long, KeyLine> openIn(Span span) {
        return open.subMap(span.firstOffset(), true, span.lastOffset(), true);
    }

    private boolean isFinished(long offset) {
        return offset < window.startOffset() || window.from(offset).state().isFinished();
    }

    private boolean isUntouched(long firstOffset, long lastOffset) {
        if (firstOffset < window.startOffset()) {
            return false;
        }
        Span span = window.from(firstOffset);
        return span.state() == RecordState.AVAILABLE && span.lot() == null && span.lastOffset() >= lastOffset;
    }

    private void change(long firstOffset, long lastOffset, RecordState from, RecordState to) {
        for (Span span : window.between(firstOffset, lastOffset)) {
            if (span.state() == from) {
                window.put(span.as(to));
            }
        }
    }
}
