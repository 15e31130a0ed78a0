package io.ottla.storage.log.state;

import io.ottla.storage.Invariant;
import io.ottla.storage.budget.Account;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import io.ottla.storage.segment.LogSegment;
import java.util.ArrayList;
import java.util.List;

/**
 * The segments of a log, sorted by base offset. An open log has at least one segment. New records go to the last
 * segment, the active one. Used by the thread that owns or recovers the log.
 */
public final class Segments {
    /** The heap of a closed segment, with its share of a recovery. The active segment counts with its partition. */
    private static final int SEGMENT_BYTES = 1_000;

    private final ArrayList<LogSegment> list = new ArrayList<>(1);
    private int replacements;

    /** Null unless the log is open. */
    private Account account;

    /** Counts the segments against a budget until they are {@linkplain #close closed}. */
    void countIn(StateBudget budget) {
        account = budget.open(StateKind.SEGMENTS);
        account.setStored(heapBytes());
    }

    /** True if the budget has room for another segment. The logs with the most segments are refused first. */
    public boolean mayGrow() {
        return account == null || account.admitsGrowth(heapBytes(), SEGMENT_BYTES);
    }

    private long heapBytes() {
        return SEGMENT_BYTES * Math.max(0L, list.size() - 1L);
    }

    private void recount() {
        if (account != null) {
            account.set(heapBytes());
        }
    }

    /** Closes the files of all segments, and gives their heap back to the budget. */
    public void close() {
        if (account != null) {
            account.set(0);
            account = null;
        }
        list.forEach(LogSegment::close);
    }

    public LogSegment active() {
        return list.getLast();
    }

    public LogSegment first() {
        return list.getFirst();
    }

    public LogSegment get(int index) {
        return list.get(index);
    }

    public int count() {
        return list.size();
    }

    public List<LogSegment> all() {
        return List.copyOf(list);
    }

    public void add(LogSegment segment) {
        if (!list.isEmpty()) {
            Invariant.check(
                    segment.baseOffset() > active().baseOffset(),
                    "a new segment has a higher base offset than the last one",
                    segment.baseOffset(),
                    active().baseOffset());
        }
        list.add(segment);
        recount();
    }

    /** The index of the last segment that starts at {@code offset} or before; -1 when there is none. */
    public int floor(long offset) {
        int low = -1;
        int high = list.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (list.get(middle).baseOffset() <= offset) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }

    /** True if a segment has this base offset. */
    public boolean hasOneAt(long baseOffset) {
        int index = floor(baseOffset);
        return index >= 0 && list.get(index).baseOffset() == baseOffset;
    }

    /** Replaces {@code count} segments, from {@code index} on, with their compacted {@code replacement}. */
    public void replace(int index, int count, LogSegment replacement) {
        List<LogSegment> replaced = list.subList(index, index + count);
        Invariant.check(!replaced.isEmpty(), "compaction replaces at least one segment");
        Invariant.check(
                replaced.getFirst().baseOffset() == replacement.baseOffset(),
                "a compacted segment begins where the replaced ones do",
                replacement.baseOffset(),
                replaced.getFirst().baseOffset());
        replaced.clear();
        list.add(index, replacement);
        replacements++;
        recount();
    }

    /**
     * The number of calls of {@link #replace} so far. It shows if files were replaced while another thread read them.
     */
    public int replacements() {
        return replacements;
    }

    /** Removes and returns the first {@code count} segments. */
    public List<LogSegment> removeFirst(int count) {
        List<LogSegment> head = list.subList(0, count);
        List<LogSegment> removed = List.copyOf(head);
        head.clear();
        recount();
        return removed;
    }

    /** Removes and returns all segments from {@code index} on. */
    public List<LogSegment> removeFrom(int index) {
        List<LogSegment> tail = list.subList(index, list.size());
        List<LogSegment> removed = List.copyOf(tail);
        tail.clear();
        recount();
        return removed;
    }

    public long sizeBytes() {
        long sum = 0;
        for (LogSegment segment : list) {
            sum += segment.sizeBytes();
        }
        return sum;
    }
}
