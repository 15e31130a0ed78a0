package io.ottla.storage.compaction;

import io.ottla.storage.disk.Disk;
import io.ottla.storage.segment.AbortedTransaction;
import io.ottla.storage.segment.FilePool;
import io.ottla.storage.segment.LogSegment;
import io.ottla.storage.segment.SegmentFacts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Reads the transaction indexes of a log just ahead of a pass over its segments, so that the heap holds few of them.
 * Each is read once, before its segment is replaced. Owned by a {@link Compaction}.
 */
final class AbortedIndexes {
    private final Disk disk;
    private final Path folder;
    private final Queue<SegmentFacts> unread;
    private final CleanedTransactions transactions;
    /** All aborted transactions that begin below this offset are known. */
    private long knownOffset;

    /**
     * @param fromOffset the base offset of the pass's first segment. A transaction that ends earlier is left out: without
     *     its marker, it would seem open
     */
    AbortedIndexes(Disk disk, Compaction.Plan plan, long fromOffset) {
        this.disk = disk;
        this.folder = plan.folder();
        this.unread = new ArrayDeque<>(plan.withAborts());
        unread.removeIf(segment -> segment.baseOffset() < fromOffset || plan.isDamaged(segment));
        this.transactions = new CleanedTransactions(
                plan.damaged().isEmpty() ? 0 : plan.damaged().lastEntry().getValue());
    }

    CleanedTransactions transactions() {
        return transactions;
    }

    /** Tells the {@link #transactions} of all aborted ones that begin below {@code endOffset}. */
    void readUpTo(long endOffset) throws IOException {
        while (!unread.isEmpty() && (knownOffset < endOffset || unread.element().baseOffset() < endOffset)) {
            List<AbortedTransaction> found = new ArrayList<>();
            LogSegment view = new LogSegment(FilePool.forOneTask(disk, 1), folder, unread.remove(), 0, 0);
            try {
                view.collectAborted(0, Long.MAX_VALUE, found);
            } finally {
                view.close();
            }
            for (AbortedTransaction transaction : found) {
                transactions.expect(transaction);
                knownOffset = transaction.lastStableOffset();
            }
        }
    }
}
