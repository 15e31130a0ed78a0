package io.ottla.broker.data.share;

import io.ottla.broker.data.partition.Arrival;
import io.ottla.broker.data.partition.Batches;
import io.ottla.broker.data.partition.Isolation;
import io.ottla.broker.data.partition.Partition;
import io.ottla.broker.data.partition.WaitingReader;
import io.ottla.broker.data.share.flight.SharePartition;
import io.ottla.broker.data.share.order.KeptBatches;
import io.ottla.broker.data.share.order.KeyScan;
import io.ottla.broker.shard.ShardTurn;
import io.ottla.broker.text.LogText;
import io.ottla.controller.decide.ApiError;
import io.ottla.storage.budget.StateBudget;
import io.ottla.storage.log.LogSlice;
import io.ottla.storage.segment.CorruptLogException;
import io.ottla.wire.api.ErrorCode;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the keys of a share partition that keeps each key's order, as its window gets room. Owned by its {@link
 * LedShare}.
 */
final class OrderedShare implements WaitingReader {
    private static final Logger LOG = LoggerFactory.getLogger(OrderedShare.class);
    private static final int READ_BYTES = 1 << 20;
    private static final int RETRY_MS = 250;
    /** Keys leave a quarter of the budget to state that clients cannot do without. */
    private static final int FREE_PART_OF_BUDGET = 4;
    /** A share partition with fewer keys may read this many more, whatever the budget. */
    private static final int ASSURED_KEYS = 32;

    private final ShareTable table;
    private final LedShare share;
    private final SharePartition<?> records;
    private final KeptBatches kept;
    private final HoldUpWatch holdUps;
    /** The kept batches were read with this level. */
    private Isolation isolation;

    /** Null while no read is under way. */
    private KeyScan scan;

    private Optional<ApiError> failure = Optional.empty();
    private long retryAtMs = Long.MIN_VALUE;
    private boolean isClosed;

    OrderedShare(ShareTable table, LedShare share, SharePartition<?> records) {
        this.table = table;
        this.share = share;
        this.records = records;
        this.kept = new KeptBatches(table.roomForRecords());
        this.holdUps = new HoldUpWatch(table, share);
    }

    KeptBatches kept() {
        return kept;
    }

    /** The error of the last read. It is tried again. */
    Optional<ApiError> failure() {
        return failure;
    }

    /** Does the work that is due. It leaves the share partition as it is until a later turn. */
    void attend() {
        long nowMs = table.turn().steadyMs();
        QueueSettings settings = share.settings();
        kept.dropBefore(settings.isolation() == isolation ? records.startOffset() : Long.MAX_VALUE);
        isolation = settings.isolation();
        if (nowMs >= holdUps.lookAtMs()) {
            boolean isFull = records.firstUnknownOffset() < share.boundOffset() && recordsWithRoom() == 0;
            holdUps.look(records.oldestKey().filter(any -> isFull), nowMs);
        }
        if (records.startOffset() < share.boundOffset()) {
            share.wakeAt(holdUps.lookAtMs());
        }
        if (records.firstUnknownOffset() >= share.boundOffset()) {
            failure = Optional.empty();
        } else if (scan == null && nowMs >= retryAtMs) {
            startScan();
        }
    }

    private void startScan() {
        int count = recordsWithRoom();
        if (count > 0) {
            long offset = records.firstUnknownOffset();
            scan = new KeyScan(offset, Math.min(records.roomEndOffset(), offset + count), count, kept.bytesLeft());
            long startOffset = Math.max(offset, share.partition().log().logStartOffset());
            table.partitions().read(share.target().name(), startOffset, READ_BYTES, table.turn(), this);
            share.recount();
        }
    }

    /** The number of further records whose keys may be read now. */
    private int recordsWithRoom() {
        long offset = records.firstUnknownOffset();
        if (offset >= records.roomEndOffset()) {
            return 0;
        }
        int wanted = Math.clamp(
                share.boundOffset() - offset, 0, share.settings().limits().recordLocksMax());
        StateBudget budget = table.partitions().environment().budget();
        if (budget.fits((long) LedShare.SPAN_BYTES * wanted + budget.limitBytes() / FREE_PART_OF_BUDGET)) {
            return wanted;
        }
        return records.keyCount() < ASSURED_KEYS ? Math.min(wanted, ASSURED_KEYS) : 0;
    }

    /** The most keys that the running read can bring. They count at once, since many partitions may read together. */
    int awaitedKeys() {
        return scan == null ? 0 : scan.recordsMax();
    }

    @Override
    public void read(Partition partition, long askedOffset, int maxBytes, ShardTurn turn) {
        // A read from before the log's start would find the local segments, and take the remote ones for a gap.
        long startOffset = Math.max(askedOffset, partition.log().logStartOffset());
        QueueSettings settings = share.settings();
        Arrival<Batches> batches = table.partitions().sources().batchesAt(partition, startOffset, settings.isolation());
        if (batches.hasFailed()) {
            failed(ErrorCode.KAFKA_STORAGE_ERROR);
        } else if (!batches.isReady()) {
            // The arrival wakes the waiting fetches, and they ask again.
            scan = null;
        } else {
            SharedBatches shared = new SharedBatches(partition, batches.value(), startOffset, settings);
            Optional<LogSlice> slice = new BatchChoice(scan, maxBytes, true).walk(shared);
            if (slice.isEmpty() || shared.admit(slice.get(), table.partitions().sources())) {
                unpack(slice, settings.isolation());
            } else {
                failed(ErrorCode.KAFKA_STORAGE_ERROR);
            }
        }
    }

    private void unpack(Optional<LogSlice> slice, Isolation readWith) {
        KeyScan running = scan;
        table.partitions()
                .coldReads()
                .runElsewhere(() -> slice.map(LogSlice::toBuffer).ifPresent(running::run), fault -> {
                    slice.ifPresent(LogSlice::release);
                    share.later(() -> fault.ifPresentOrElse(this::unpackingFailed, () -> unpacked(readWith)));
                });
    }

    private void unpacked(Isolation readWith) {
        KeyScan done = scan;
        scan = null;
        failure = Optional.empty();
        if (done.keys().endOffset() == done.keys().firstOffset()) {
            pause();
        } else if (!isClosed) {
            if (readWith == isolation) {
                done.unpacked().forEach(kept::add);
            }
            records.addKeys(done.keys());
            share.changed();
        }
    }

    private void unpackingFailed(Throwable cause) {
        Partition partition = share.partition();
        if (cause instanceof CorruptLogException
                && !table.partitions().sources().isRemote(partition, scan.keys().firstOffset())) {
            // The next read is checked first. It ends before the damage, and reports it.
            partition.log().coldReads().distrust();
        }
        if (failure.isEmpty()) {
            LOG.warn(
                    "Share group {} waits, since the keys of {} cannot be read: {}",
                    LogText.quoted(share.key().groupId()),
                    partition,
                    cause.toString());
        }
        failed(ErrorCode.KAFKA_STORAGE_ERROR);
    }

    @Override
    public void failed(ErrorCode error) {
        scan = null;
        failure = Optional.of(ShareErrors.of(error));
        pause();
    }

    private void pause() {
        retryAtMs = table.turn().steadyMs() + RETRY_MS;
        share.wakeAt(retryAtMs);
    }

    void close() {
        isClosed = true;
        kept.dropBefore(Long.MAX_VALUE);
        holdUps.close();
    }
}
