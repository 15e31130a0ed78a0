package io.ottla.storage.producer;

import java.util.ArrayDeque;

/**
 * The states that producers had before their uncommitted appends. After a change of leader, a follower often cuts off
 * its last few batches. With these states it need not read its log again, while producers wait for it. Owned by one
 * {@link ProducerStateTable}.
 */
final class UndoLog {
    /** Limits the memory while the high watermark stands still. A longer truncation reads the log again. */
    static final int APPENDS_MAX = 256;

    /** Oldest first. Null in place of an empty queue, since most partitions of a large broker are idle. */
    private ArrayDeque<Entry> entries;

    /** All appends from this offset on have an entry. */
    private long startOffset;

    /**
     * One append.
     *
     * @param endOffset the offset after the append's last record
     * @param before the producer's state before the append; null if the producer was unknown
     */
    record Entry(long endOffset, long producerId, ProducerState before) {}

    void add(Entry entry) {
        if (entries == null) {
            entries = new ArrayDeque<>(ProducerState.WINDOW);
        } else if (entries.size() == APPENDS_MAX) {
            startOffset = entries.removeFirst().endOffset();
        }
        entries.addLast(entry);
    }

    /** Forgets the appends that end at {@code offset} or before. */
    void settleBelow(long offset) {
        while (entries != null && entries.getFirst().endOffset() <= offset) {
            startOffset = entries.removeFirst().endOffset();
            entries = entries.isEmpty() ? null : entries;
        }
    }

    /** Forgets all appends. The next one begins at {@code offset} or later. */
    void restartAt(long offset) {
        entries = null;
        startOffset = offset;
    }

    /** True if all appends with records from {@code offset} on can be undone. */
    boolean reaches(long offset) {
        return startOffset <= offset;
    }

    /** Removes and returns the newest append, if it has records from {@code offset} on. Otherwise returns null. */
    Entry takeNewestFrom(long offset) {
        if (entries == null || entries.getLast().endOffset() <= offset) {
            return null;
        }
        Entry newest = entries.removeLast();
        entries = entries.isEmpty() ? null : entries;
        return newest;
    }
}
