package io.ottla.broker.data.share;

import io.ottla.broker.data.share.flight.SharePartition;
import io.ottla.broker.data.share.order.KeyScan;
import io.ottla.broker.text.LogText;
import io.ottla.controller.decide.ApiError;
import io.ottla.storage.budget.StateBudget;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the keys of a share partition that keeps each key's order, as its window gets room. Owned by its {@link
 * LedShare}.
 */
final class OrderedShare {
    private static final Logger LOG = LoggerFactory.getLogger(OrderedShare.class);
    private static final int RETRY_MS = 250;
    private static final int LOOK_MS = 1_000;
    /** Keys leave a quarter of the budget to state that clients cannot do without. */
    private static final int FREE_PART_OF_BUDGET = 4;
    /** Keys beyond a full window leave half of it, so that they do not shrink the windows of other partitions. */
    private static final int FREE_PART_WHEN_AHEAD = 2;
    /** A share partition with fewer keys may read this many more, whatever the budget. */
    private static final int ASSURED_KEYS = 32;

    private final ShareTable table;
    private final LedShare share;
    private final SharePartition<?> records;
    private final UnpackedRecords unpacked;
    private final HoldUpWatch holdUps;

    /** The most keys that the running read can bring; 0 while none is under way. */
    private int awaitedKeys;

    private Optional<ApiError> failure = Optional.empty();
    private long retryAtMs = Long.MIN_VALUE;
    private long lookAtMs = Long.MIN_VALUE;
    private boolean isClosed;

    OrderedShare(ShareTable table, LedShare share, SharePartition<?> records) {
        this.table = table;
        this.share = share;
        this.records = records;
        this.unpacked = new UnpackedRecords(table, share, records);
        this.holdUps = new HoldUpWatch(table, share, records);
    }

    UnpackedRecords unpacked() {
        return unpacked;
    }

    /** The error of the last read. It is tried again. */
    Optional<ApiError> failure() {
        return failure;
    }

    /** They count against the budget at once, since many partitions may read together. */
    int awaitedKeys() {
        return awaitedKeys;
    }

    /** Does the work that is due. It leaves the share partition as it is until a later turn. */
    void attend() {
        long nowMs = table.turn().steadyMs();
        unpacked.dropOutdated();
        if (awaitedKeys == 0) {
            readOn(nowMs);
        }
        if (nowMs >= lookAtMs) {
            lookAtMs = nowMs + LOOK_MS;
            holdUps.look(nowMs);
            unpacked.dropFinished();
        }
        if (records.startOffset() < share.boundOffset() || holdUps.isReporting()) {
            share.wakeAt(lookAtMs);
        }
    }

    private void readOn(long nowMs) {
        long offset = records.firstUnknownOffset();
        boolean isAhead = records.keyCount() >= records.limits().recordLocksMax();
        int count = recordsWithRoom(offset, isAhead);
        if (count == 0) {
            failure = Optional.empty();
            if (records.withholdsAllBelow(share.boundOffset())) {
                holdUps.noteLack(nowMs);
            }
        } else if (nowMs >= retryAtMs) {
            awaitedKeys = count;
            long endOffset = Math.min(records.roomEndOffset(), offset + count);
            KeyScan scan = new KeyScan(offset, endOffset, count, unpacked.kept().bytesLeft());
            new KeyRead(table, share, scan, result -> readEnded(result, isAhead)).start();
            share.recount();
        }
    }

    /** The number of further records whose keys may be read now. */
    private int recordsWithRoom(long offset, boolean isAhead) {
        if (offset >= records.roomEndOffset()) {
            return 0;
        }
        int wanted =
                Math.clamp(share.boundOffset() - offset, 0, records.limits().recordLocksMax());
        StateBudget budget = table.environment().budget();
        long freeBytes = budget.limitBytes() / (isAhead ? FREE_PART_WHEN_AHEAD : FREE_PART_OF_BUDGET);
        if (budget.fits((long) LedShare.SPAN_BYTES * wanted + freeBytes)) {
            return wanted;
        }
        return records.keyCount() < ASSURED_KEYS ? Math.min(wanted, ASSURED_KEYS) : 0;
    }

    private void readEnded(KeyRead.Result result, boolean isAhead) {
        awaitedKeys = 0;
        switch (result) {
            case KeyRead.Scanned read -> add(read, isAhead);
            case KeyRead.Failed failed -> fail(failed);
            case KeyRead.Remote remote -> {}
        }
    }

    private void add(KeyRead.Scanned read, boolean isAhead) {
        failure = Optional.empty();
        if (read.scan().keys().endOffset() == read.scan().keys().firstOffset()) {
            pause();
        } else if (!isClosed) {
            records.addKeys(read.scan().keys());
            unpacked.keep(read, isAhead);
            share.changed();
        }
    }

    private void fail(KeyRead.Failed failed) {
        if (failure.isEmpty() && failed.cause().isPresent()) {
            LOG.warn(
                    "Share group {} waits, since the keys of {} cannot be read: {}",
                    LogText.quoted(share.key().groupId()),
                    share.partition(),
                    failed.cause().get().toString());
        }
        failure = Optional.of(ShareErrors.of(failed.error()));
        pause();
    }

    private void pause() {
        retryAtMs = table.turn().steadyMs() + RETRY_MS;
        share.wakeAt(retryAtMs);
    }

    void close() {
        isClosed = true;
        unpacked.close();
        holdUps.close();
    }
}
