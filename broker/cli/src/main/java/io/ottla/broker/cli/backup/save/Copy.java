package io.ottla.broker.cli.backup.save;

import io.ottla.broker.cli.backup.format.SavedLog;
import io.ottla.broker.cli.backup.format.SavedLog.OpenTransaction;
import io.ottla.broker.peer.client.PartitionReads;
import io.ottla.wire.batch.RecordBatch;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The batches of one partition that a backup has, from the log's start on. It only grows. Pure. */
final class Copy {
    final long number;

    private final Map<Long, OpenTransaction> open = new TreeMap<>();
    private long startOffset;
    private long nextOffset;
    private long bytes;
    private int lastCrc;
    private int leaderEpoch = PartitionReads.ANY_EPOCH;
    private long freshMs;
    private boolean hasCaughtUp;
    private boolean mayLackTombstones;

    Copy(long number, long startOffset) {
        this.number = number;
        this.startOffset = startOffset;
        this.nextOffset = startOffset;
    }

    Copy(SavedLog saved) {
        this(saved.copy(), saved.startOffset());
        saved.open().forEach(each -> open.put(each.producerId(), each));
        nextOffset = saved.tail().nextOffset();
        bytes = saved.bytes();
        lastCrc = saved.tail().lastCrc();
        leaderEpoch = saved.tail().leaderEpoch();
        freshMs = saved.tail().freshMs();
        hasCaughtUp = saved.tail().hasCaughtUp();
        mayLackTombstones = saved.tail().mayLackTombstones();
    }

    SavedLog toSaved(long endOffset) {
        var tail = new SavedLog.Tail(nextOffset, lastCrc, leaderEpoch, freshMs, hasCaughtUp, mayLackTombstones);
        return new SavedLog(number, startOffset, endOffset, bytes, tail, List.copyOf(open.values()));
    }

    long startOffset() {
        return startOffset;
    }

    long nextOffset() {
        return nextOffset;
    }

    long bytes() {
        return bytes;
    }

    boolean isEmpty() {
        return bytes == 0;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    void advanceStartTo(long offset) {
        startOffset = Math.max(startOffset, offset);
    }

    boolean endsWith(RecordBatch batch) {
        return batch.nextOffset() == nextOffset && batch.crc() == lastCrc;
    }

    /** Notes that the leader of this epoch has the copy's last batch. */
    void confirmIn(int epoch) {
        if (epoch != leaderEpoch && !hasCaughtUp) {
            // Another replica may long have removed the tombstone for a record that the former leader still had.
            freshMs = 0;
        }
        leaderEpoch = epoch;
    }

    /** @param askedMs a time before the batch was read */
    void add(RecordBatch batch, long askedMs) {
        if (isEmpty() && !hasCaughtUp) {
            freshMs = askedMs;
        }
        nextOffset = batch.nextOffset();
        lastCrc = batch.crc();
        bytes += batch.sizeInBytes();
        if (batch.isControl()) {
            open.remove(batch.producerId());
        } else if (batch.isTransactional()) {
            open.putIfAbsent(
                    batch.producerId(),
                    new OpenTransaction(batch.producerId(), batch.producerEpoch(), batch.baseOffset()));
        }
    }

    /** Notes that the copy has all records that were committed before this time. */
    void caughtUpWith(long timeMs) {
        hasCaughtUp = true;
        freshMs = timeMs;
    }

    /** True if compaction may have removed a tombstone or a marker that concerns a copied record. */
    boolean isStale(long deleteRetentionMs, long nowMs) {
        // Half of the time leaves room for clocks that differ.
        return !isEmpty() && (freshMs == 0 || Math.abs(nowMs - freshMs) >= deleteRetentionMs / 2);
    }

    void notePassedLateGap() {
        mayLackTombstones = true;
    }

    boolean mayLackTombstones() {
        return mayLackTombstones;
    }

    Collection<OpenTransaction> openTransactions() {
        return Collections.unmodifiableCollection(open.values());
    }

    /** Forgets the transactions that the leader knows to have ended, and whose markers it no longer has. */
    void settleBelow(long lastStableOffset) {
        open.values().removeIf(each -> each.firstOffset() < lastStableOffset);
    }
}
