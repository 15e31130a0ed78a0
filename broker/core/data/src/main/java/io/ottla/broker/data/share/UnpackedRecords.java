package io.ottla.broker.data.share;

import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.share.flight.SharePartition;
import io.ottla.broker.data.share.order.KeptBatches;
import io.ottla.broker.data.share.order.KeyScan;
import io.ottla.wire.batch.UnpackedBatch;

/**
 * Decides which records of an {@link OrderedShare} are among its {@link KeptBatches}. A backlog has no room there, so
 * its records are unpacked again when their turn comes.
 */
final class UnpackedRecords {
    private static final int LOAD_OFFSETS = 256;

    /** The pause after a load in vain, as of a batch that is too large. */
    private static final int PAUSE_MS = 1_000;

    private final ShareTable table;
    private final LedShare share;
    private final SharePartition<?> records;
    private final KeptBatches kept;

    /** The kept batches were read with this level. */
    private Isolation isolation;

    private long loadAtMs = Long.MIN_VALUE;
    private boolean isClosed;

    UnpackedRecords(ShareTable table, LedShare share, SharePartition<?> records) {
        this.table = table;
        this.share = share;
        this.records = records;
        this.kept = new KeptBatches(table.roomForRecords());
    }

    KeptBatches kept() {
        return kept;
    }

    void dropOutdated() {
        Isolation present = share.settings().isolation();
        kept.dropBefore(present == isolation ? records.startOffset() : Long.MAX_VALUE);
        isolation = present;
    }

    /** Drops finished records that follow an unfinished one. It looks at all batches. */
    void dropFinished() {
        kept.dropIf(batch -> records.areFinished(batch.firstOffset(), batch.lastOffset()));
    }

    /** @param isAhead true if the scan went beyond a full window. Its records count only if they are free */
    void keep(KeyRead.Scanned read, boolean isAhead) {
        if (read.isolation() == isolation) {
            read.scan().unpacked().stream()
                    .filter(batch -> !isAhead || hasFree(batch))
                    .forEach(kept::add);
        }
    }

    /** Unpacks the records from a free one on that a fetch has missed. */
    void load(long offset) {
        if (table.turn().steadyMs() >= loadAtMs) {
            loadAtMs = SharePartition.NEVER;
            int recordsMax = share.settings().limits().recordLocksMax();
            KeyScan scan = new KeyScan(offset, offset + LOAD_OFFSETS, recordsMax, kept.bytesMax());
            new KeyRead(table, share, scan, result -> loaded(offset, result)).start();
        }
    }

    /** A failure needs no report, since a fetch then reads the same batches from the log. */
    private void loaded(long offset, KeyRead.Result result) {
        if (!isClosed && result instanceof KeyRead.Scanned read && read.isolation() == isolation) {
            for (UnpackedBatch batch : read.scan().unpacked()) {
                kept.makeRoom(batch, other -> !hasFree(other));
                kept.add(batch);
            }
        }
        loadAtMs = table.turn().steadyMs() + (kept.has(offset) ? 0 : PAUSE_MS);
    }

    private boolean hasFree(UnpackedBatch batch) {
        return records.haveAvailable(batch.firstOffset(), batch.lastOffset());
    }

    void close() {
        isClosed = true;
        kept.dropBefore(Long.MAX_VALUE);
    }
}
