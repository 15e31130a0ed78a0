package io.ottla.broker.data.share.flight;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.NavigableSet;
import java.util.TreeSet;

/**
 * The unfinished records of one key. The first is <em>open</em>: it has a state of its own. So have those that were out
 * before the group kept order. The others only <em>wait</em>, and are kept as runs, so that a backlog takes little heap.
 */
final class KeyLine {
    /** Records up to {@code lastOffset}, and then offsets without records up to {@code endOffset}, which is excluded. */
    record Run(long firstOffset, long lastOffset, long endOffset) {}

    private final RecordKey key;
    private final NavigableSet<Long> open = new TreeSet<>();
    private final Deque<Run> runs = new ArrayDeque<>(1);
    private int waitingCount;

    KeyLine(RecordKey key) {
        this.key = key;
    }

    RecordKey key() {
        return key;
    }

    NavigableSet<Long> open() {
        return open;
    }

    int waitingCount() {
        return waitingCount;
    }

    int runCount() {
        return runs.size();
    }

    KeyBacklog backlog() {
        return new KeyBacklog(key, open.first(), open.size() + waitingCount);
    }

    void addWaiting(long offset) {
        boolean joins = !runs.isEmpty() && runs.getLast().lastOffset() + 1 == offset;
        runs.add(new Run(joins ? runs.removeLast().firstOffset() : offset, offset, offset + 1));
        waitingCount++;
    }

    /** Adds offsets without records to the last waiting record. Returns false if they do not follow it. */
    boolean addGap(long firstOffset, long endOffset) {
        boolean follows = !runs.isEmpty() && runs.getLast().endOffset() == firstOffset;
        if (follows) {
            Run last = runs.removeLast();
            runs.add(new Run(last.firstOffset(), last.lastOffset(), endOffset));
        }
        return follows;
    }

    boolean startsWithWaiting() {
        return !runs.isEmpty() && (open.isEmpty() || runs.getFirst().firstOffset() < open.first());
    }

    /** Removes the first waiting record, and returns it with the gap after it. */
    Run takeWaiting() {
        Run run = runs.removeFirst();
        waitingCount--;
        if (run.firstOffset() == run.lastOffset()) {
            return run;
        }
        runs.addFirst(new Run(run.firstOffset() + 1, run.lastOffset(), run.endOffset()));
        return new Run(run.firstOffset(), run.firstOffset(), run.firstOffset() + 1);
    }
}
