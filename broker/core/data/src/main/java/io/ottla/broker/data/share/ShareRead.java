package io.ottla.broker.data.share;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Batches;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.RecordSources;
import io.ottla.broker.data.partition.SliceChecks;
import io.ottla.broker.data.partition.WaitingReader;
import io.ottla.broker.data.share.flight.Selection;
import io.ottla.broker.data.share.order.KeptBatches;
import io.ottla.broker.data.share.session.ShareSession;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.segment.FileBudget;
import io.ottla.wire.api.ErrorCode;
import io.ottla.wire.io.BufferRecords;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** Acquires the records of one partition for a fetch, and finds their batches in the log. Runs on the partition's shard. */
final class ShareRead implements WaitingReader {
    /** Clients allow 50 MB, but take a few hundred records. Old records are loaded from the disk by this limit. */
    private static final int BYTES_MAX = 4 << 20;

    private final ShareTable table;
    private final LedShare share;
    private final ShareSession session;
    private final ShareBudget budget;
    private final Consumer<Delivery> result;
    private final Runnable afterDisk;
    private long askedOffset;
    private boolean waitsForDisk;
    private boolean isDone;

    /** @param afterDisk runs after {@code result}, if {@link #start} has returned false */
    ShareRead(
            ShareTable table,
            LedShare share,
            ShareSession session,
            ShareBudget budget,
            Consumer<Delivery> result,
            Runnable afterDisk) {
        this.table = table;
        this.share = share;
        this.session = session;
        this.budget = budget;
        this.result = result;
        this.afterDisk = afterDisk;
    }

    /** Returns true if the read is done, and false if it waits for the disk. */
    boolean start() {
        askedOffset = share.nextFetchOffset();
        if (askedOffset >= share.boundOffset() || !session.isOpen()) {
            finish(Delivery.nothing(share.target()));
        } else if (share.keeps(askedOffset)) {
            finish(acquireKept());
        } else {
            table.coldReads()
                    .read(
                            share.target().name(),
                            askedOffset,
                            Math.min(budget.bytesLeft(), BYTES_MAX),
                            table.turn(),
                            this);
            share.noteMissed(askedOffset);
        }
        return isDone;
    }

    private Delivery acquireKept() {
        Selection selection = share.select(budget.recordsLeft());
        KeptBatches kept = share.kept();
        OptionalLong missed = kept.offer(
                selection, share.boundOffset(), Math.min(budget.bytesLeft(), BYTES_MAX), budget.isUntouched());
        var acquired = share.acquire(session.memberId(), selection);
        BufferRecords batches = new BufferRecords(kept.batchesOf(acquired));
        missed.ifPresent(share::noteMissed);
        return new Delivery(share.target(), ShareErrors.NONE, batches, acquired);
    }

    @Override
    public void read(Partition partition, long startOffset, int maxBytes, ShardTurn turn) {
        if (waitsForDisk && (share.nextFetchOffset() != askedOffset || !session.isOpen())) {
            start();
        } else {
            finish(acquire(partition, startOffset, maxBytes));
        }
    }

    private Delivery acquire(Partition partition, long startOffset, int maxBytes) {
        QueueSettings settings = share.settings();
        RecordSources sources = table.coldReads().sources();
        Arrival<Batches> batches = sources.batchesAt(partition, startOffset, settings.isolation());
        if (!batches.isReady()) {
            return Delivery.nothing(share.target());
        }
        if (!table.environment().files().budget().grants(FileBudget.Claim.FIRST_FOR_CLIENT)) {
            // Clients retry after this error. A wait would end at once, since there are records.
            return Delivery.failed(share.target(), ErrorCode.KAFKA_STORAGE_ERROR);
        }
        Selection selection = share.select(budget.recordsLeft());
        SharedBatches shared = new SharedBatches(partition, batches.value(), startOffset, settings);
        BatchChoice choice = new BatchChoice(selection, maxBytes, budget.isUntouched());
        Optional<LogSlice> slice = choice.walk(shared);
        SliceChecks checks = table.coldReads().checks();
        if (slice.isPresent()
                && !(checks.admit(partition, choice.firstOffset(), slice.get())
                        && shared.admit(slice.get(), sources))) {
            return Delivery.failed(share.target(), ErrorCode.KAFKA_STORAGE_ERROR);
        }
        var acquired = share.acquire(session.memberId(), selection);
        return slice.isEmpty()
                ? Delivery.nothing(share.target())
                : new Delivery(share.target(), ShareErrors.NONE, slice.get(), acquired);
    }

    private void finish(Delivery delivery) {
        if (isDone) {
            return;
        }
        isDone = true;
        share.partition().leaderBytes().addAndGet(delivery.sizeInBytes());
        result.accept(delivery);
        if (waitsForDisk) {
            afterDisk.run();
        }
    }

    @Override
    public void failed(ErrorCode error) {
        finish(Delivery.failed(share.target(), error));
    }

    @Override
    public boolean waitsFor(int maxBytes) {
        waitsForDisk = true;
        return true;
    }
}
