package io.ottla.storage.producer;

import io.ottla.wire.batch.RecordBatch;
import io.ottla.wire.batch.Sequence;
import io.ottla.wire.io.Varint;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/**
 * The state of one producer on one partition. A client may have {@value #WINDOW} requests in flight, and may repeat
 * each of them. The last {@value #WINDOW} batches are remembered, so that a repeated batch is not appended twice. Owned
 * by a {@link ProducerStateTable}.
 */
final class ProducerState {
    static final int WINDOW = 5;
    static final int PACKED_BYTES_MAX = 29 + 30 * WINDOW;

    private static final long NONE = -1;

    private final long producerId;
    private final AppendedBatch[] window = new AppendedBatch[WINDOW];
    private int batches;
    /** True if the window began with a snapshot, and so lacks the batches before the snapshot's last one. */
    private boolean isRestored;
    /** True if the producer is known only from markers since the latest snapshot. */
    private boolean hasOnlyMarkers = true;

    private short epoch = RecordBatch.NO_PRODUCER_EPOCH;
    private int coordinatorEpoch = -1;
    private long lastTimestampMs = RecordBatch.NO_TIMESTAMP;
    private long transactionFirstOffset = NONE;

    ProducerState(long producerId) {
        this.producerId = producerId;
    }

    /** Restores a producer from a snapshot. Only its last batch is known then. */
    static ProducerState restore(ProducerSnapshot.Entry entry) {
        ProducerState state = new ProducerState(entry.producerId());
        state.hasOnlyMarkers = false;
        state.epoch = entry.epoch();
        state.coordinatorEpoch = entry.coordinatorEpoch();
        state.lastTimestampMs = entry.timestampMs();
        state.transactionFirstOffset = Math.max(entry.transactionFirstOffset(), NONE);
        if (entry.lastOffset() >= 0) {
            state.remember(new AppendedBatch(
                    entry.lastSequence(), entry.lastOffset(), entry.offsetDelta(), entry.timestampMs()));
            state.isRestored = true;
        }
        return state;
    }

    /** Appends all but the id in at most {@value #PACKED_BYTES_MAX} bytes. The format is used only in memory. */
    void pack(ByteBuffer out) {
        out.put((byte) (batches << 2 | (isRestored ? 2 : 0) | (hasOnlyMarkers ? 1 : 0)));
        Varint.write(out, epoch);
        Varint.write(out, coordinatorEpoch);
        Varint.writeLong(out, lastTimestampMs);
        Varint.writeLong(out, transactionFirstOffset);
        long previousOffset = 0;
        for (int i = 0; i < batches; i++) {
            AppendedBatch batch = window[i];
            Varint.write(out, batch.lastSequence());
            Varint.writeLong(out, batch.lastOffset() - previousOffset);
            Varint.write(out, batch.offsetDelta());
            Varint.writeLong(out, lastTimestampMs - batch.timestampMs());
            previousOffset = batch.lastOffset();
        }
    }

    /** Reads what {@link #pack} has written. */
    static ProducerState unpack(long producerId, ByteBuffer in) {
        ProducerState state = new ProducerState(producerId);
        int flags = in.get();
        state.batches = flags >> 2;
        state.isRestored = (flags & 2) != 0;
        state.hasOnlyMarkers = (flags & 1) != 0;
        state.epoch = (short) Varint.read(in);
        state.coordinatorEpoch = Varint.read(in);
        state.lastTimestampMs = Varint.readLong(in);
        state.transactionFirstOffset = Varint.readLong(in);
        long lastOffset = 0;
        for (int i = 0; i < state.batches; i++) {
            int lastSequence = Varint.read(in);
            lastOffset += Varint.readLong(in);
            state.window[i] = new AppendedBatch(
                    lastSequence, lastOffset, Varint.read(in), state.lastTimestampMs - Varint.readLong(in));
        }
        return state;
    }

    ProducerState copy() {
        ProducerState copy = new ProducerState(producerId);
        System.arraycopy(window, 0, copy.window, 0, batches);
        copy.batches = batches;
        copy.isRestored = isRestored;
        copy.hasOnlyMarkers = hasOnlyMarkers;
        copy.epoch = epoch;
        copy.coordinatorEpoch = coordinatorEpoch;
        copy.lastTimestampMs = lastTimestampMs;
        copy.transactionFirstOffset = transactionFirstOffset;
        return copy;
    }

    ProducerSnapshot.Entry toSnapshot() {
        int offsetDelta = batches == 0 ? 0 : last().offsetDelta();
        return new ProducerSnapshot.Entry(
                producerId,
                epoch,
                lastSequence(),
                lastOffset(),
                offsetDelta,
                lastTimestampMs,
                coordinatorEpoch,
                transactionFirstOffset);
    }

    ProducerView toView() {
        return new ProducerView(
                producerId,
                epoch,
                lastSequence(),
                lastTimestampMs,
                coordinatorEpoch,
                transactionFirstOffset(),
                lastOffset());
    }

    /** Adds a batch of records; returns whether it begins a transaction. */
    boolean append(ProducerAppend.Records records, long arrivedMs) {
        moveTo(records.producerEpoch());
        hasOnlyMarkers = false;
        int offsetDelta = (int) (records.lastOffset() - records.firstOffset());
        remember(
                new AppendedBatch(records.lastSequence(), records.lastOffset(), offsetDelta, records.maxTimestampMs()));
        lastTimestampMs = Math.max(records.maxTimestampMs(), arrivedMs);
        if (records.transactional() && transactionFirstOffset == NONE) {
            transactionFirstOffset = records.firstOffset();
            return true;
        }
        return false;
    }

    /** True if {@code records} are the next batch, with the same epoch and within the same transaction, if any. */
    boolean isContinuedBy(ProducerAppend.Records records) {
        return batches > 0
                && records.producerEpoch() == epoch
                && Sequence.follows(lastSequence(), records.firstSequence())
                && (records.transactional() ? inTransaction() : !inTransaction() && !hadMarker());
    }

    /**
     * True if this state was copied from another cluster, and {@code records} are the first of another producer with
     * the same id. Only the timestamp tells these from a retry of the copied producer's first batch.
     */
    boolean isOfAnotherCluster(ProducerAppend.Records records, long copiedEndOffset) {
        if (batches == 0 || lastOffset() >= copiedEndOffset || inTransaction() || records.firstSequence() != 0) {
            return false;
        }
        AppendedBatch earlier = find(0, records.lastSequence());
        return earlier == null || earlier.timestampMs() != records.maxTimestampMs();
    }

    /**
     * Forgets the batches of a copied producer once another producer has begun under its id, or it has left
     * their sequence after a restore. That producer's next
     * batches would pass for retries of the copied ones.
     */
    void forgetReplaced(long copiedEndOffset) {
        int copied = 0;
        while (copied < batches && window[copied].lastOffset() < copiedEndOffset) {
            copied++;
        }
        if (copied > 0
                && copied < batches
                && !Sequence.follows(window[copied - 1].lastSequence(), window[copied].firstSequence())) {
            batches -= copied;
            System.arraycopy(window, copied, window, 0, batches);
            isRestored = false;
        }
    }

    boolean hadMarker() {
        return coordinatorEpoch >= 0;
    }

    /** Adds a marker; returns the first offset of the transaction that it ends. */
    OptionalLong append(ProducerAppend.Marker marker) {
        OptionalLong ended = transactionFirstOffset();
        moveTo(marker.producerEpoch());
        coordinatorEpoch = marker.coordinatorEpoch();
        lastTimestampMs = marker.timestampMs();
        transactionFirstOffset = NONE;
        return ended;
    }

    /** The remembered batch with exactly these sequences; null when there is none. */
    AppendedBatch find(int firstSequence, int lastSequence) {
        for (int i = 0; i < batches; i++) {
            AppendedBatch batch = window[i];
            if (batch.lastSequence() == lastSequence && batch.firstSequence() == firstSequence) {
                return batch;
            }
        }
        return null;
    }

    /**
     * The first offset of the oldest remembered batch, if {@code records} may repeat an earlier batch that a snapshot
     * has left out.
     */
    OptionalLong forgottenBefore(ProducerAppend.Records records) {
        return isRestored && batches < WINDOW ? startIfAfter(records, 0) : OptionalLong.empty();
    }

    /** Like {@link #forgottenBefore}, if any batch but the last one may be missing. */
    OptionalLong hiddenBefore(ProducerAppend.Records records) {
        return batches > 0 ? startIfAfter(records, batches - 1) : OptionalLong.empty();
    }

    private OptionalLong startIfAfter(ProducerAppend.Records records, int index) {
        // Sequences wrap around. Those up to half the range before a sequence count as earlier.
        int distance = Sequence.minus(window[index].firstSequence(), records.lastSequence());
        boolean isEarlier = records.producerEpoch() == epoch && distance > 0 && distance < Integer.MAX_VALUE / 2;
        return isEarlier ? OptionalLong.of(window[index].firstOffset()) : OptionalLong.empty();
    }

    long producerId() {
        return producerId;
    }

    short epoch() {
        return epoch;
    }

    int coordinatorEpoch() {
        return coordinatorEpoch;
    }

    long lastTimestampMs() {
        return lastTimestampMs;
    }

    /** The first offset of the open transaction, if there is one. */
    OptionalLong transactionFirstOffset() {
        return inTransaction() ? OptionalLong.of(transactionFirstOffset) : OptionalLong.empty();
    }

    boolean inTransaction() {
        return transactionFirstOffset != NONE;
    }

    /** True if no batch of the current epoch is remembered. */
    boolean isEmpty() {
        return batches == 0;
    }

    boolean hasOnlyMarkers() {
        return hasOnlyMarkers;
    }

    int lastSequence() {
        return batches == 0 ? RecordBatch.NO_SEQUENCE : last().lastSequence();
    }

    long lastOffset() {
        return batches == 0 ? NONE : last().lastOffset();
    }

    private AppendedBatch last() {
        return window[batches - 1];
    }

    /** A new epoch begins a new sequence, so the batches of the old one are forgotten. */
    private void moveTo(short newEpoch) {
        if (newEpoch != epoch) {
            epoch = newEpoch;
            batches = 0;
            isRestored = false;
        }
    }

    private void remember(AppendedBatch batch) {
        if (batches == WINDOW) {
            System.arraycopy(window, 1, window, 0, WINDOW - 1);
            batches--;
        }
        window[batches] = batch;
        batches++;
    }
}
