package io.ottla.storage.log.state;

import io.ottla.storage.Invariant;
import io.ottla.storage.budget.Account;
import io.ottla.storage.budget.Sender;
import io.ottla.storage.budget.Stake;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.budget.StateKind;
import io.ottla.storage.segment.LogSegment;
import java.util.ArrayList;
import java.util.Collections;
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

    private String topic;

    /** Null until the log gains a segment, since most logs of a wide node never do. */
    private Stake stake;

    /** Null until the totals are needed, and again after a truncation. */
    private ClosedSegments closed;

    /** Counts the segments against a budget until they are {@linkplain #close closed}. */
    void countIn(StateBudget budget, String topic) {
        this.topic = topic;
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
            stake = stake == null ? new Stake(account.bytes()) : stake;
            stake.resize(account, heapBytes(), () -> Sender.ofTopic(topic));
            account.set(heapBytes());
        }
    }

    /** Closes the files of all segments, and gives their heap back to the budget. */
    public void close() {
        if (stake != null) {
            stake.resize(0);
            stake = null;
        }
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

    /** Like {@link #all}, without a copy. Valid until the segments change. */
    public List<LogSegment> view() {
        return Collections.unmodifiableList(list);
    }

    public void add(LogSegment segment) {
        if (!list.isEmpty()) {
            Invariant.check(
                    segment.baseOffset() > active().baseOffset(),
                    "a new segment has a higher base offset than the last one",
                    segment.baseOffset(),
                    active().baseOffset());
            if (closed != null) {
                closed.add(active());
            }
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
        remove(index, index + count);
        list.add(index, replacement);
        if (closed != null) {
            closed.add(replacement);
        }
        replacements++;
        recount();
    }

    /** Adds a closed segment in a gap between two others. */
    public void insert(LogSegment segment) {
        int index = floor(segment.baseOffset()) + 1;
        Invariant.check(
                index > 0 && index < list.size() && !hasOneAt(segment.baseOffset()), "the segment lies in a gap");
        list.add(index, segment);
        if (closed != null) {
            closed.add(segment);
        }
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
        return remove(0, count);
    }

    /** Removes and returns all segments from {@code index} on. */
    public List<LogSegment> removeFrom(int index) {
        return remove(index, list.size());
    }

    private List<LogSegment> remove(int from, int to) {
        if (from == to) {
            return List.of();
        }
        List<LogSegment> removed = List.copyOf(list.subList(from, to));
        if (to == list.size()) {
            // The segment before them becomes the active one.
            closed = null;
        }
        if (closed != null) {
            removed.forEach(closed::remove);
        }
        list.subList(from, to).clear();
        recount();
        return removed;
    }

    public long sizeBytes() {
        return list.isEmpty() ? 0 : active().sizeBytes() + (list.size() > 1 ? closed().sizeBytes() : 0);
    }

    /** The first index after {@code index} whose segment may have aborted transactions, or else {@link #count}. */
    public int nextWithAborted(int index) {
        return index + 2 >= list.size()
                ? index + 1
                : floor(closed().nextWithAborted(list.get(index).baseOffset()));
    }

    private ClosedSegments closed() {
        if (closed == null) {
            closed = new ClosedSegments();
            list.subList(0, list.size() - 1).forEach(closed::add);
        }
        return closed;
    }
}
