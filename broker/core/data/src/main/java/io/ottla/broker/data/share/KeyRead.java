package io.ottla.broker.data.share;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Batches;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.WaitingReader;
import io.ottla.broker.data.share.order.KeyScan;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.storage.log.read.LogSlice;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.wire.api.ErrorCode;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds the batches for a {@link KeyScan}, and runs it off the shard. Used once. */
final class KeyRead implements WaitingReader {
    private static final int READ_BYTES = 1 << 20;

    sealed interface Result {}

    record Scanned(KeyScan scan, Isolation isolation) implements Result {}

    /** The batches are being downloaded. Their arrival wakes the waiting fetches, and they ask again. */
    record Remote() implements Result {}

    /** @param cause empty unless the unpacking has failed */
    record Failed(ErrorCode error, Optional<Throwable> cause) implements Result {}

    private final ShareTable table;
    private final LedShare share;
    private final KeyScan scan;
    private final Consumer<Result> then;

    /** @param then runs on the shard */
    KeyRead(ShareTable table, LedShare share, KeyScan scan, Consumer<Result> then) {
        this.table = table;
        this.share = share;
        this.scan = scan;
        this.then = then;
    }

    void start() {
        long startOffset =
                Math.max(scan.keys().firstOffset(), share.partition().log().logStartOffset());
        table.coldReads().read(share.target().name(), startOffset, READ_BYTES, table.turn(), this);
    }

    @Override
    public void read(Partition partition, long askedOffset, int maxBytes, ShardTurn turn) {
        // A read from before the log's start would find the local segments, and take the remote ones for a gap.
        long startOffset = Math.max(askedOffset, partition.log().logStartOffset());
        QueueSettings settings = share.settings();
        Arrival<Batches> batches = table.coldReads().sources().batchesAt(partition, startOffset, settings.isolation());
        if (batches.hasFailed()) {
            failed(ErrorCode.KAFKA_STORAGE_ERROR);
        } else if (!batches.isReady()) {
            then.accept(new Remote());
        } else {
            SharedBatches shared = new SharedBatches(partition, batches.value(), startOffset, settings);
            Optional<LogSlice> slice = new BatchChoice(scan, maxBytes, true).walk(shared);
            if (slice.isEmpty() || shared.admit(slice.get(), table.coldReads().sources())) {
                unpack(slice, settings.isolation());
            } else {
                failed(ErrorCode.KAFKA_STORAGE_ERROR);
            }
        }
    }

    private void unpack(Optional<LogSlice> slice, Isolation isolation) {
        table.coldReads().runElsewhere(() -> slice.map(LogSlice::toBuffer).ifPresent(scan::run), fault -> {
            slice.ifPresent(LogSlice::release);
            share.later(() ->
                    fault.ifPresentOrElse(this::unpackingFailed, () -> then.accept(new Scanned(scan, isolation))));
        });
    }

    private void unpackingFailed(Throwable cause) {
        Partition partition = share.partition();
        if (cause instanceof CorruptLogException
                && !table.coldReads().sources().isRemote(partition, scan.keys().firstOffset())) {
            // The next read is checked first. It ends before the damage, and reports it.
            partition.log().coldReads().distrust();
        }
        then.accept(new Failed(ErrorCode.KAFKA_STORAGE_ERROR, Optional.of(cause)));
    }

    @Override
    public void failed(ErrorCode error) {
        then.accept(new Failed(error, Optional.empty()));
    }
}
